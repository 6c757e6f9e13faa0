import SystemIO

extension Benchmark {
    /// The run time of `shardlab --version`, from process start to exit.
    static let version = Benchmark(name: "version") {
        let seconds = try Stopwatch.median(rounds: 21) { try runVersion() }
        return .time(
            "version", seconds: seconds, wanted: 0.015,
            conditions: Conditions.with("shardlab --version, whole process, median of 21"))
    }

    private static func runVersion() throws {
        guard try ChildProcess.run(["--version"]).ending == .exited(code: 0) else {
            throw PlainError("shardlab --version failed during the benchmark. Run it to see the error.", kind: .bug)
        }
    }
}
