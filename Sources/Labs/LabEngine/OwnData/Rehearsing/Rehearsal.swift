package import BSON
package import LabSandbox
package import QueryLanguage
package import ShardCluster
import ShardStorage

/// The migration of a weighted sample from one shard to several, played once with each method.
package struct Rehearsal: Sendable {
    package enum Method: String, Sendable, CaseIterable {
        case balancer, resharding
    }

    /// The 95th percentile of a query's latency in seconds; nil if it is never answered.
    package struct Latency: Sendable {
        package let before: Double?
        /// The highest while data moves.
        package var meanwhile: Double?
        package var after: Double?
        /// The fewest executions per second that were answered while data moved.
        package var minThroughput: Double
    }

    package struct Outcome: Sendable {
        package let method: Method
        /// From `shardCollection` until the last data has moved.
        package var seconds: Double = 0
        /// False if jumbo chunks keep the shards further apart than the balancer tolerates.
        package var isEven: Bool = true
        /// The `numInitialChunks` of the resharding.
        package var initialChunks: Int?
        package var shards: [(name: String, bytes: Int64, peakDiskBytes: Int64)] = []
        /// The largest first.
        /// Each has the value of the shard key's fields that its documents share.
        package var jumboChunks: [(chunk: ChunkFacts, value: BSONDocument)] = []
        package var hasMoved: Bool { shards.count(where: { $0.bytes > 0 }) > 1 }
        package var latencies: [Latency] = []

        package var jumboBytes: Int64 { jumboChunks.reduce(0) { $0 + $1.chunk.bytes } }
    }

    /// Receives the sandbox at regular intervals, and at the end of each method.
    package typealias Observer = (Method, _ seconds: Double, Sandbox, _ isLast: Bool) -> Void

    package let plan: RehearsalPlan
    /// The size of the ranges that the balancer moves, which a small sample enlarges.
    package let rangeBytes: Int64
    package let outcomes: [Outcome]

    package init(_ plan: RehearsalPlan, observer: @escaping Observer = { _, _, _, _ in }) throws(CommandError) {
        let start = try RehearsalRun.sandbox(for: plan)
        self.plan = plan
        rangeBytes = plan.rangeBytes(in: start.cluster)
        outcomes = try Method.allCases.map { method throws(CommandError) in
            try RehearsalRun(plan, method, from: start, observer: observer).play()
        }
    }

    package var json: BSONValue {
        var document: BSONDocument = [
            "key": .document(plan.key), "copySpeed": .integer(plan.copySpeed), "rate": .integer(plan.rate),
            "rangeBytes": .int64(rangeBytes),
        ]
        for outcome in outcomes { document.append(outcome.method.rawValue, outcome.json) }
        return .document(document)
    }
}

extension Rehearsal.Outcome {
    fileprivate var json: BSONValue {
        func milliseconds(_ seconds: Double?) -> BSONValue { seconds.map { .double($0 * 1_000) } ?? .null }
        let sizes = shards.map { shard -> BSONValue in
            ["name": .string(shard.name), "bytes": .int64(shard.bytes), "peakDiskBytes": .int64(shard.peakDiskBytes)]
        }
        let jumbos = jumboChunks.map { chunk, value -> BSONValue in
            [
                "min": .document(chunk.min), "max": .document(chunk.max), "value": .document(value),
                "bytes": .int64(chunk.bytes),
            ]
        }
        let queries = latencies.map { latency -> BSONValue in
            [
                "p95BeforeMs": milliseconds(latency.before), "p95MeanwhileMs": milliseconds(latency.meanwhile),
                "p95AfterMs": milliseconds(latency.after), "minThroughput": .double(latency.minThroughput),
            ]
        }
        var document: BSONDocument = ["seconds": .double(seconds), "even": .bool(isEven), "shards": .array(sizes)]
        document.append("jumboBytes", .int64(jumboBytes))
        document.append("jumboChunks", .array(jumbos))
        document.append("queries", .array(queries))
        if let initialChunks { document.append("numInitialChunks", .integer(initialChunks)) }
        return .document(document)
    }
}

extension RehearsalPlan {
    var namespace: Namespace { Namespace(DataFile.database, file.collection) }

    func rangeBytes(in cluster: Cluster) -> Int64 {
        max(ClusterSettings.defaultRangeSizeBytes, cluster.weight(of: namespace).minRangeBytes)
    }
}
