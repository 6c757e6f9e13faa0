import Foundation
import LabViews
import ShardCluster
import Swarms
import Synchronization
import SystemIO

/// The result of one seed of a swarm.
package protocol SeedReport: Sendable {
    var seed: UInt64 { get }
    /// A one-line summary of the run.
    var text: String { get }
    /// The invariant violations; empty if the seed passed.
    var violations: [String] { get }
    /// The command that reproduces the run.
    var replay: String { get }
    /// The counters that are summed over all seeds.
    var counts: [(name: String, count: Int)] { get }
}

/// Runs a swarm's seeds on all processors, and prints the results in seed order.
package struct SwarmRun<Report: SeedReport> {
    /// Whether to continue after a seed fails.
    let keepsGoing: Bool
    package let run: @Sendable (UInt64) -> Report

    package init(keepsGoing: Bool, run: @escaping @Sendable (UInt64) -> Report) {
        self.keepsGoing = keepsGoing
        self.run = run
    }

    package func one(_ seed: UInt64) throws {
        let report = run(seed)
        try Console.print(report.text)
        try report.show()
        if !report.violations.isEmpty { throw report.failure }
    }

    /// Runs `count` seeds, starting at `first`.
    package func many(_ count: UInt64, from first: UInt64) throws {
        let tally = Mutex(SwarmTally<Report>(first: first, count: max(1, count), keepsGoing: keepsGoing))
        let seconds = Stopwatch.seconds {
            DispatchQueue.concurrentPerform(iterations: max(1, ProcessInfo.processInfo.activeProcessorCount)) { _ in
                while let seed = tally.withLock({ $0.take() }) {
                    let report = run(seed)
                    tally.withLock { $0.put(report) }
                }
            }
        }
        let result = tally.withLock { $0 }
        if let problem = result.problem { throw problem }
        try Console.print(result.text(seconds: seconds))
        if let first = result.failed.first { throw first.failure }
    }
}

extension SeedReport {
    /// Prints the violations, if there are any.
    fileprivate func show() throws {
        guard !violations.isEmpty else { return }
        try Console.print("seed \(seed) failed; replay: \(replay)")
        for violation in violations.prefix(5) { try Console.print("  \(violation)") }
    }

    fileprivate var failure: PlainError {
        PlainError("Seed \(seed) failed. Replay it with: \(replay)", kind: .failedCheck)
    }
}

/// Hands out seeds to threads, and collects their reports in order.
private struct SwarmTally<Report: SeedReport>: Sendable {
    let first: UInt64
    let last: UInt64
    let keepsGoing: Bool
    private var next: UInt64
    /// The next seed whose report is to be printed.
    private var due: UInt64
    private var waiting: [UInt64: Report] = [:]
    private var sums: [(name: String, count: Int)] = []
    private(set) var failed: [Report] = []
    /// Set if the output could not be written.
    private(set) var problem: (any Error)?

    init(first: UInt64, count: UInt64, keepsGoing: Bool) {
        self.first = first
        last = first + (count - 1)
        next = first
        due = first
        self.keepsGoing = keepsGoing
    }

    mutating func take() -> UInt64? {
        guard next <= last, problem == nil, keepsGoing || failed.isEmpty else { return nil }
        defer { next += 1 }
        return next
    }

    mutating func put(_ report: Report) {
        waiting[report.seed] = report
        while let report = waiting.removeValue(forKey: due), keepsGoing || failed.isEmpty {
            due += 1
            let counts = report.counts
            sums = sums.isEmpty ? counts : zip(sums, counts).map { ($0.name, $0.count + $1.count) }
            if !report.violations.isEmpty { failed.append(report) }
            do { try report.show() } catch { problem = error }
        }
    }

    func text(seconds: Double) -> String {
        let count = due - first
        let parts = ["\(count) seeds"] + sums.map { "\($0.count) \($0.name)" } + ["\(failed.count) failed"]
        return parts.joined(separator: ", ") + "; \(Int(seconds * 1e3 / Double(max(1, count)))) ms per seed"
    }
}

extension SwarmReport: SeedReport {
    var counts: [(name: String, count: Int)] {
        [
            ("operations", operations), ("elections", elections), ("rollbacks", rollbacks),
            ("undecided histories", undecided),
        ]
    }
}
