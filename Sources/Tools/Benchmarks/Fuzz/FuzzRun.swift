// The compiler treats `timeval` as part of whichever C module was built with its header first.
import CDispatch
import Foundation
import LabEngine
package import LabLibrary
import Synchronization
import SystemIO

/// Runs random inputs in batches, each in its own process, so that a crash is detected and ends only that batch.
package struct FuzzRun {
    package let first: UInt64
    let count: UInt64
    let library: LabSearchPath

    package init(first: UInt64, count: UInt64, library: LabSearchPath) {
        self.first = first
        self.count = count
        self.library = library
    }

    private static let batchCount: UInt64 = 100
    /// Limits on a batch's address space, of which a deep recursion reserves a part, and on a seed's processor time.
    private static let addressBytes: rlim_t = 6 << 30
    private static let seconds = 60

    /// Runs all seeds, and throws if one fails.
    package func run() throws {
        let next = Mutex(first)
        let failures = Mutex<[String]>([])
        let end = first + count
        let duration = Stopwatch.seconds {
            DispatchQueue.concurrentPerform(iterations: ProcessInfo.processInfo.activeProcessorCount) { _ in
                while true {
                    let start = next.withLock { start in
                        defer { start = min(end, start + Self.batchCount) }
                        return start
                    }
                    guard start < end else { return }
                    let found = Self.failures(from: start, to: min(end, start + Self.batchCount))
                    // Failures are printed at once, so that an interrupted run still shows them.
                    failures.withLock {
                        $0 += found
                        for failure in found { try? Console.print(failure) }
                    }
                }
            }
        }
        let found = failures.withLock { $0 }
        try Console.print("\(count) random inputs, \(found.count) failed; \(Int(duration)) s")
        if !found.isEmpty { throw PlainError("\(found.count) of the random inputs failed.", kind: .failedCheck) }
    }

    /// Runs a range of seeds. If one crashes the process, continues with the next seed.
    private static func failures(from start: UInt64, to end: UInt64) -> [String] {
        var failures: [String] = []
        var next = start
        while next < end {
            let (output, signal) = batch(from: next, count: end - next)
            let lines = output.split(separator: "\n")
            failures += lines.filter { $0.contains(":") }.map(String.init)
            guard let signal else { return failures }
            guard let last = lines.last(where: { !$0.contains(":") }).flatMap({ UInt64($0) }) else {
                return failures + ["Seeds from \(next) on cannot be run: signal \(signal)."]
            }
            let reason = signal == SIGPROF ? "takes longer than \(seconds) s" : "crashes with signal \(signal)"
            failures.append("seed \(last): \(reason); see it with shardlab bench fuzz --seed \(last)")
            next = last + 1
        }
        return failures
    }

    private static func batch(from first: UInt64, count: UInt64) -> (output: String, signal: Int32?) {
        do {
            let arguments = ["bench", "fuzz", "--from", "\(first)", "--seeds", "\(count)", "--in-process"]
            let (output, ending) = try ChildProcess.run(arguments)
            switch ending {
            case .exited: return (output, nil)
            case .crashed(let signal): return (output, signal)
            case .outOfTime: return (output, SIGXCPU)
            case .killed, .outOfMemory: return (output, SIGKILL)
            }
        } catch {
            return ("\(first): the program cannot be started: \(error)", nil)
        }
    }

    /// Runs the seeds in this process. Prints each seed before it starts, and then any problem that it finds.
    package func runInProcess() throws {
        var limit = rlimit(rlim_cur: Self.addressBytes, rlim_max: Self.addressBytes)
        setrlimit(__rlimit_resource_t(RLIMIT_AS.rawValue), &limit)
        let labs = try Self.labs(in: library)
        for seed in first..<first + count {
            try Console.print("\(seed)")
            var timer = itimerval(
                it_interval: timeval(), it_value: timeval(tv_sec: Self.seconds, tv_usec: 0))
            setitimer(__itimer_which_t(ITIMER_PROF.rawValue), &timer, nil)
            let (_, problem) = try FuzzCase(seed: seed, labs: labs).run()
            if let problem { try Console.print("seed \(seed): \(problem)") }
        }
    }

    /// Prints and runs one seed.
    package static func show(_ seed: UInt64, library: LabSearchPath) throws {
        let labs = try labs(in: library)
        let fuzzed = FuzzCase(seed: seed, labs: labs)
        let (input, problem) = try fuzzed.run()
        try Console.print("\(fuzzed.kind.rawValue):\n\(input)")
        if let problem { throw PlainError(problem, kind: .failedCheck) }
    }

    private static func labs(in library: LabSearchPath) throws -> [LogicTexts] {
        let folder = library.ownOrBundled
        return try folder.ids().map { try folder.texts(ofLab: $0) }
    }
}
