import Foundation

/// Wall time by the monotonic clock, and CPU time.
enum Stopwatch {
    /// Seconds that `body` takes.
    static func seconds(_ body: () throws -> Void) rethrows -> Double {
        try ContinuousClock().measure(body) / .seconds(1)
    }

    /// The CPU time that the process uses during `body`.
    static func cpuSeconds(_ body: () -> Void) -> Double {
        let start = clock()
        body()
        return Double(clock() - start) / Double(CLOCKS_PER_SEC)
    }

    /// The median time of `rounds` runs, after one warm-up run.
    static func median(rounds: Int, _ body: () throws -> Void) rethrows -> Double {
        try body()
        let times = try (0..<max(rounds, 1)).map { _ in try seconds(body) }
        return times.sorted()[times.count / 2]
    }
}
