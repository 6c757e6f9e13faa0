import Foundation

/// Wall time by the monotonic clock, and CPU time.
enum Stopwatch {
    /// Seconds that `body` takes.
    static func seconds(_ body: () throws -> Void) rethrows -> Double {
        let clock = ContinuousClock()
        let start = clock.now
        try body()
        let parts = (clock.now - start).components
        return Double(parts.seconds) + Double(parts.attoseconds) / 1e18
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
