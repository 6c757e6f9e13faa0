import BSON
import Testing

@testable import ShardCluster

/// How a router divides a pipeline in `explain`. The values are those of MongoDB 8.0.23.
@Suite struct PipelineSplitTests {
    private static let sort: BSONValue = ["$sort": ["v": -1]]
    private static let limit: BSONValue = ["$limit": 3]
    private static let project: BSONValue = ["$project": ["v": 1]]
    private static let group: BSONValue = ["$group": ["_id": "$v", "t": ["$sum": "$u"]]]
    private static let unwind: BSONValue = ["$unwind": "$v"]

    private static func lookup(_ collection: String) -> BSONValue {
        ["$lookup": ["from": .string(collection), "localField": "v", "foreignField": "n", "as": "j"]]
    }

    private static let cases: [(BSONValue, String)] = [
        ([sort, limit], "$sort | mongos: $limit"),
        ([project], "$project | mongos: "),
        ([["$set": ["x": 1]], ["$match": ["u": 1]]], "$match $set | mongos: "),
        ([project, limit], "$project $limit | mongos: $limit"),
        ([limit, project], "$limit $project | mongos: $limit $project"),
        ([sort, project], "$sort $project | mongos: "),
        ([sort, ["$set": ["v": 1]]], "$sort | mongos: $set"),
        ([sort, group], "$sort $project | mongos: $group"),
        ([group, sort, limit], "$group | mongos: $group $sort"),
        ([["$count": "k"]], "$group | mongos: $group $project"),
        ([unwind], " | mongos: $unwind"),
        ([unwind, limit], "$unwind $limit | mongos: $limit"),
        ([["$sample": ["size": 2]]], "$sample $limit | mongos: $limit"),
        ([lookup("c"), limit], "$lookup $limit | mongos: $limit"),
        ([lookup("u"), sort], "$sort | specificShard: $lookup"),
        ([["$match": ["n": 7]], lookup("u")], "$match | specificShard: $lookup"),
        ([["$unionWith": "u"]], " | anyShard: $unionWith"),
    ]

    /// `t.c` is on two shards, and `t.u` would be on shard-01.
    private func explain(_ stages: BSONValue) -> BSONDocument {
        var harness = AdminHarness()
        harness.run(["enableSharding": "t", "primaryShard": "shard-01"])
        harness.run(["shardCollection": "t.c", "key": ["n": 1]])
        harness.run(["moveRange": "t.c", "min": ["n": 5], "max": ["n": .maxKey], "toShard": "shard-02"])
        return harness.run(["explain": ["aggregate": "c", "pipeline": stages, "cursor": [:]]], in: "t")
    }

    private func part(_ name: String, of reply: BSONDocument) -> [BSONValue] {
        reply.value(at: ["splitPipeline", name])?.array ?? []
    }

    @Test(arguments: cases)
    func placesTheStages(stages: BSONValue, expected: String) {
        let reply = explain(stages)
        let shards = part("shardsPart", of: reply).compactMap(\.document?.firstKey).joined(separator: " ")
        let merger = part("mergerPart", of: reply).dropFirst().compactMap(\.document?.firstKey).joined(separator: " ")
        #expect("\(shards) | \(reply["mergeType"]?.string ?? ""): \(merger)" == expected)
    }

    @Test func theShardsAlsoSendTheSkippedDocuments() {
        let reply = explain([Self.sort, ["$skip": 2], Self.limit])
        #expect(part("shardsPart", of: reply) == [["$sort": ["sortKey": ["v": -1], "limit": .int64(5)]]])
        #expect(part("mergerPart", of: reply).dropFirst() == [["$limit": .int64(5)], ["$skip": .int64(2)]])
    }

    @Test func theMergerCombinesTheGroups() {
        let merging: BSONValue = ["$group": ["_id": "$$ROOT._id", "t": ["$sum": "$$ROOT.t"], "$doingMerge": true]]
        #expect(part("mergerPart", of: explain([Self.group])).last == merging)
    }

    @Test func onlyTheShardsHavePlans() {
        let reply = explain([["$match": ["n": 1]], Self.group])
        #expect(reply["splitPipeline"] == .null)
        #expect(reply["queryPlanner"] == nil)
        #expect(reply["executionStats"] == nil)
        #expect(reply.value(at: ["shards", "shard-01", "executionStats", "nReturned"])?.int64 == 0)
    }

    @Test func aCollectionOnNoShardKeepsItsPlan() {
        var harness = AdminHarness()
        let reply = harness.run(["explain": ["aggregate": "chunks", "pipeline": [], "cursor": [:]]], in: "config")
        #expect(reply["queryPlanner"] != nil)
    }
}
