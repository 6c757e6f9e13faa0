import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// The plan of one targeted shard, with its execution statistics if it was run.
struct ShardExplanation {
    let shard: ShardID
    /// Nil if the collection does not exist.
    let stored: StoredCollection?
    let winner: PlanStage
    let rejected: [PlanStage]
    let figures: StageStatistics?
    /// What the joins of a pipeline have examined, on any shard.
    var joined = ReadStatistics()

    var statistics: ReadStatistics {
        guard let figures else { return ReadStatistics() }
        return ReadStatistics(
            keysExamined: figures.totalKeys + joined.keysExamined,
            documentsExamined: figures.totalDocuments + joined.documentsExamined, returned: figures.returned)
    }
}

/// Builds the reply of explain.
struct ExplainReport {
    let cluster: Cluster
    let namespace: Namespace
    let query: FindQuery
    let shards: [ShardExplanation]
    /// The router's stage, which merges the shards' results; nil on a member, which shows its own plan.
    let routerStage: String?

    func document(executes: Bool, latency: Micros) -> BSONDocument {
        var report: BSONDocument = ["queryPlanner": .document(planner)]
        if executes { report.append("executionStats", .document(statistics(latency: latency))) }
        return report
    }

    static func footer(for command: BSONDocument) -> BSONDocument {
        ["command": .document(command), "serverInfo": ["version": .string(ServerVersion.text)]]
    }

    /// Each shard's own report under its name, as a router shows them for an aggregation.
    func byShard(executes: Bool, latency: Micros) -> BSONDocument {
        let each = shards.map { (shard: ShardExplanation) -> (String, BSONValue) in
            let own = ExplainReport(
                cluster: cluster, namespace: namespace, query: query, shards: [shard], routerStage: nil)
            var report: BSONDocument = [
                "host": .string(cluster.host(of: .primary(shard.shard))), "explainVersion": "1",
            ]
            report.append(fieldsOf: own.document(executes: executes, latency: latency))
            return (cluster[shard.shard].name, .document(report))
        }
        return BSONDocument(each)
    }

    private var planner: BSONDocument {
        guard let routerStage else { return planner(of: shards.first) }
        let planners = shards.map { shard -> BSONValue in
            var own: BSONDocument = [
                "explainVersion": "1", "shardName": .string(cluster[shard.shard].name),
                "connectionString": .string(cluster[shard.shard].replicaSet.connectionString),
            ]
            own.append(fieldsOf: planner(of: shard))
            return .document(own)
        }
        return [
            "mongosPlannerVersion": 1, "namespace": .string(namespace.text),
            "parsedQuery": .document(query.matcher.parsedQuery),
            "winningPlan": ["stage": .string(routerStage), "shards": .array(planners)],
        ]
    }

    private func planner(of shard: ShardExplanation?) -> BSONDocument {
        let shape = BSONValue.string(PlanCacheHash.shape(of: query))
        return [
            "namespace": .string(namespace.text), "parsedQuery": .document(query.matcher.parsedQuery),
            "indexFilterSet": false, "queryHash": shape, "planCacheShapeHash": shape,
            "planCacheKey": .string(PlanCacheHash.key(of: query, shard?.stored)),
            "winningPlan": Self.root(shard?.winner ?? .empty, nil),
            "rejectedPlans": .array((shard?.rejected ?? []).map { Self.root($0, nil) }),
        ]
    }

    private static func root(_ plan: PlanStage, _ figures: StageStatistics?) -> BSONValue {
        var root: BSONDocument = ["isCached": false]
        root.append(fieldsOf: plan.document(figures))
        return .document(root)
    }

    private func statistics(latency: Micros) -> BSONDocument {
        func totals(of shards: [ShardExplanation], after first: BSONDocument) -> BSONDocument {
            let all = shards.map(\.statistics)
            var totals = first
            totals.append(fieldsOf: [
                "nReturned": .integer(all.reduce(0) { $0 + $1.returned }),
                "executionTimeMillis": .integer(latency / 1_000),
                "totalKeysExamined": .integer(all.reduce(0) { $0 + $1.keysExamined }),
                "totalDocsExamined": .integer(all.reduce(0) { $0 + $1.documentsExamined }),
            ])
            return totals
        }
        var statistics = totals(of: shards, after: ["executionSuccess": true])
        guard let routerStage else {
            statistics.append("executionStages", Self.root(shards.first?.winner ?? .empty, shards.first?.figures))
            return statistics
        }
        let each = shards.map { shard -> BSONValue in
            var own = totals(
                of: [shard], after: ["shardName": .string(cluster[shard.shard].name), "executionSuccess": true])
            own.append("executionStages", Self.root(shard.winner, shard.figures))
            return .document(own)
        }
        var stage = totals(of: shards, after: ["stage": .string(routerStage)])
        stage.append("shards", .array(each))
        statistics.append("executionStages", .document(stage))
        return statistics
    }
}
