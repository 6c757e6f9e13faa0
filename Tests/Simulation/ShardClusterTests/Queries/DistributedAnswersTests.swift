import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// Random filters, updates and pipelines on a collection on one shard, and on the same documents spread over two.
@Suite("Results do not depend on how documents are distributed") struct DistributedAnswersTests {
    @Test(arguments: 1...10 as ClosedRange<UInt64>)
    func shardedAnswersEqualUnshardedOnes(_ seed: UInt64) throws {
        var random = RandomQueries(seed: seed)
        var harness = AdminHarness(shards: 2, seed: seed)
        for command in [
            ["shardCollection": "t.sharded", "key": ["k": 1]], ["split": "t.sharded", "middle": ["k": 4]],
        ] as [BSONDocument] { try #require(harness.run(command)["ok"] == 1.0) }
        for number in 0..<30 {
            let document = random.document(id: number).setting("k", .integer(random.number(below: 8)))
            for name in ["plain", "sharded"] as [BSONValue] {
                harness.run(["insert": name, "documents": .array([.document(document)])], in: "t")
            }
        }
        let filters = (0..<6).map { _ in random.filter(depth: 1) }
        let expected = filters.map { Answers(to: $0, on: "plain", harness) }
        func compare(_ where: String, reading mode: BSONValue = "primary") {
            for (filter, expected) in zip(filters, expected) {
                let answers = Answers(to: filter, on: "sharded", harness, reading: mode)
                for (name, value) in expected.values {
                    #expect(answers.values[name] == value, "\(name) of \(filter.serverText) \(`where`)")
                }
            }
        }
        compare("on one shard")
        let owner = try #require(harness.cluster.chunkFacts(Namespace("t", "sharded")).first?.shard)
        let other = BSONValue.string(owner == "shard-01" ? "shard-02" : "shard-01")
        try #require(harness.run(["moveChunk": "t.sharded", "find": ["k": 0], "to": other])["ok"] == 1.0)
        compare("right after a migration")
        harness.wait(seconds: 2)
        compare("at the secondaries", reading: "secondary")
        #expect(harness.faults.isEmpty, "\(harness.faults)")
    }
}

/// The results of reads and writes with one filter. The writes go to a copy of the cluster.
private struct Answers {
    private(set) var values: [String: BSONValue] = [:]

    init(to filter: BSONDocument, on name: BSONValue, _ harness: AdminHarness, reading mode: BSONValue = "primary") {
        let query = BSONValue.document(filter)
        var reader = harness
        func read(_ command: BSONDocument) -> BSONDocument {
            reader.run(command.setting("$readPreference", ["mode": mode]), in: "t")
        }
        func aggregated(_ stages: BSONValue...) -> BSONValue? {
            read(["aggregate": name, "pipeline": .array([["$match": query]] + stages), "cursor": [:]])
                .value(at: ["cursor", "firstBatch"])
        }
        values["find"] = read(["find": name, "filter": query, "sort": ["_id": 1]]).value(at: ["cursor", "firstBatch"])
        values["a page"] = read(["find": name, "filter": query, "sort": ["a": 1, "_id": -1], "skip": 2, "limit": 5])
            .value(at: ["cursor", "firstBatch"])
        values["count"] = read(["count": name, "query": query])["n"]
        values["distinct"] = read(["distinct": name, "key": "k", "query": query])["values"]
        values["groups"] = aggregated(
            ["$group": ["_id": "$k", "n": ["$sum": 1], "last": ["$max": "$_id"]]], ["$sort": ["_id": 1]])
        values["top"] = aggregated(["$sort": ["c": -1, "_id": 1]], ["$limit": 4], ["$project": ["c": 1]])
        values["elements"] = aggregated(["$unwind": "$a"], ["$count": "n"])

        let all: BSONDocument = ["find": name, "sort": ["_id": 1]]
        func after(_ command: BSONDocument) -> BSONValue {
            var writer = harness
            let reply = writer.run(command, in: "t")
            return [
                reply["n"] ?? reply["value"] ?? .null, reply["nModified"] ?? .null,
                writer.run(all, in: "t").value(at: ["cursor", "firstBatch"]) ?? .null,
            ]
        }
        values["update"] = after([
            "update": name, "updates": [["q": query, "u": ["$inc": ["hits": 1]], "multi": true]],
        ])
        values["delete"] = after(["delete": name, "deletes": [["q": query, "limit": 0]]])
        values["findAndModify"] = after(
            ["findAndModify": name, "query": query, "sort": ["_id": -1], "update": ["$set": ["hit": true]]])
    }
}
