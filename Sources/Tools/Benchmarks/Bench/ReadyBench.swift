import BSON

extension Benchmark {
    /// The time to create a cluster and get its first reply.
    static let clusterReady = Benchmark(name: "cluster-ready") {
        let seconds = try Stopwatch.median(rounds: 51) {
            var sandbox = BenchSandbox(shards: 3)
            try sandbox.run(["hello": 1], database: "admin")
        }
        return .time(
            "cluster-ready", seconds: seconds, wanted: 0.005,
            conditions: Conditions.with("3 shards of 3 members, created and sent a hello command, median of 51"))
    }
}
