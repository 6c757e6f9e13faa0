import Foundation
import LabViews
import ShardCluster
import Swarms
import Synchronization
import SystemIO

/// What became of one seed of a swarm.
package protocol SeedReport: Sendable {
    var seed: UInt64 { get }
    /// What was done, in a line.
    var text: String { get }
    /// What is wrong, in words; nothing if all is well.
    var violations: [String] { get }
    /// The command that shows a failure again.
    var replay: String { get }
    /// What is added up over all seeds.
    var counts: [(name: String, count: Int)] { get }
}

/// Seeds of a swarm, on all processors; what is printed comes in the order of the seeds.
package struct SwarmRun<Report: SeedReport> {
    /// Behind a seed that fails.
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

    /// - Parameter count: how many seeds, the first of them `first`.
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
    /// Prints what is wrong, if anything is.
    fileprivate func show() throws {
        guard !violations.isEmpty else { return }
        try Console.print("seed \(seed) failed; replay: \(replay)")
        for violation in violations.prefix(5) { try Console.print("  \(violation)") }
    }

    fileprivate var failure: PlainError {
        PlainError("Seed \(seed) failed. Replay it with: \(replay)", kind: .failedCheck)
    }
}

/// Which seeds are under way, and what came of those that are done.
private struct SwarmTally<Report: SeedReport>: Sendable {
    let first: UInt64
    let last: UInt64
    let keepsGoing: Bool
    private var next: UInt64
    /// The next whose report is to be shown.
    private var due: UInt64
    private var waiting: [UInt64: Report] = [:]
    private var sums: [(name: String, count: Int)] = []
    private(set) var failed: [Report] = []
    /// The output could not be written.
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
