import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// Each value of the key has its own shard, so that the analyzer's ranges are the collection's chunks.
@Suite struct AnalyzerRoutingTests {
    private static let values: [BSONValue] = [1, 2, "a", "b"]

    private static func filter(_ chance: inout Generator, depth: Int = 0) -> BSONValue {
        let (value, other) = (values[Int(chance.below(4))], values[Int(chance.below(4))])
        if depth < 2, chance.below(3) == 0 {
            let parts = (0..<2).map { _ in filter(&chance, depth: depth + 1) }
            return [chance.below(2) == 0 ? "$and" : "$or": .array(parts)]
        }
        let filters: [BSONValue] = [
            ["o.k": value], ["o": ["k": value]], ["g": value], ["o.k": ["$in": [value, other]]],
            ["o.k": ["$gte": value]], ["o.k": ["$lt": value]], ["o.k": ["$ne": value]], ["o.k": ["$exists": true]],
            ["$expr": ["$eq": ["$o.k", value]]], ["$expr": ["$eq": ["$o.k", "$$v"]]],
        ]
        return filters[Int(chance.below(UInt64(filters.count)))]
    }

    private static func command(_ chance: inout Generator) -> BSONDocument {
        let stages: [BSONValue] = [
            ["$match": filter(&chance)], ["$sort": ["g": 1]], ["$addFields": ["x": 1]], ["$addFields": ["o": 1]],
            ["$limit": 2],
        ]
        let (filter, stage) = (filter(&chance), stages[Int(chance.below(5))])
        var command: BSONDocument = ["find": "c", "filter": filter]
        if chance.below(2) == 0 {
            command = ["aggregate": "c", "pipeline": [stage, ["$match": filter]], "cursor": [:]]
        }
        if chance.below(4) == 0 { command["collation"] = ["locale": "en", "strength": 2] }
        return command.setting("let", ["v": 2])
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func theAnalyzerAgreesWithExplain(seed: UInt64) throws {
        var start = AdminHarness(shards: 5)
        start.run(["enableSharding": "t", "primaryShard": "shard-01"])
        start.run(["shardCollection": "t.c", "key": ["o.k": 1]])
        for (place, value) in Self.values.enumerated() {
            start.run(["moveRange": "t.c", "min": ["o.k": value], "toShard": .string("shard-0\(place + 2)")])
        }
        start.run(["insert": "c", "documents": .array(Self.values.map { ["o": ["k": $0]] })], in: "t")
        start.run(["configureQueryAnalyzer": "t.c", "mode": "full", "samplesPerSecond": 1])
        var chance = Generator(seed: seed)
        for _ in 0..<40 {
            var harness = start
            let command = Self.command(&chance)
            let explained = harness.run(["explain": .document(command), "verbosity": "queryPlanner"], in: "t")
            let plans = explained.value(at: ["queryPlanner", "winningPlan", "shards"])?.array ?? []
            let shards = explained["shards"]?.document?.keys ?? plans.compactMap { $0.document?["shardName"]?.string }
            harness.run(command, in: "t")
            let reply = harness.run(["analyzeShardKey": "t.c", "key": ["o.k": 1], "keyCharacteristics": false])
            let report = try #require(reply["readDistribution"]?.document)
            let expected: [Int64?] = (1...5).map { shards.contains("shard-0\($0)") ? 1 : 0 }
            try #require(report["numReadsByRange"]?.array?.map(\.int64) == expected, "\(command.serverText)")
            if report["percentageOfSingleShardReads"]?.double == 100 { #expect(shards.count == 1) }
            if report["percentageOfScatterGatherReads"]?.double == 100 { #expect(shards.count == 5) }
        }
    }
}
