import BSON
import Testing

@testable import ShardCluster

/// The expected shards are those of MongoDB 8.0.
/// `Tests/EndToEnd/conformance/mongodb/scenarios/targeting.cases` has the same filters.
@Suite("A router targets the shards that mongos does")
struct TargetingTests {
    /// Two chunks: the lower one on shard-01, the upper one on shard-02.
    private func split(_ key: BSONDocument, at point: BSONDocument, moving find: BSONDocument? = nil) -> AdminHarness {
        var harness = AdminHarness()
        harness.run(["balancerStop": 1])
        harness.run(["enableSharding": "test", "primaryShard": "shard-01"])
        harness.run(["createIndexes": "items", "indexes": [["key": .document(key), "name": "key"]]], in: "test")
        // With a document, a hashed key also starts with one chunk.
        harness.run(["insert": "items", "documents": [["_id": 0]]], in: "test")
        harness.run(["shardCollection": "test.items", "key": .document(key)])
        harness.run(["split": "test.items", "middle": .document(point)])
        let moved = harness.run(["moveChunk": "test.items", "find": .document(find ?? point), "to": "shard-02"])
        #expect(moved["errmsg"] == nil)
        return harness
    }

    /// The numbers of the shards in the plan of a command.
    private func shards(explaining command: BSONDocument, _ harness: inout AdminHarness) throws -> [Int] {
        let reply = harness.run(["explain": .document(command)], in: "test")
        let shards = try #require(reply.value(at: ["queryPlanner", "winningPlan", "shards"])?.array)
        return shards.compactMap { $0.document?["shardName"]?.string?.last?.wholeNumberValue }
    }

    private func shards(_ filter: String, _ harness: inout AdminHarness) throws -> [Int] {
        try shards(explaining: ["find": "items", "filter": ExtendedJSON.parse(filter), "let": ["wanted": 9]], &harness)
    }

    @Test(
        "A key of one field, split at 5",
        arguments: [
            (#"{"n": 9}"#, [2]),
            (#"{"n": {"$lt": 5}}"#, [1, 2]),
            (#"{"n": {"$lt": 4}}"#, [1]),
            (#"{"n": {"$gt": 5}}"#, [2]),
            (#"{"n": {"$in": [1, 2]}}"#, [1]),
            (#"{"n": {"$in": []}}"#, [1, 2]),
            (#"{"n": {"$gt": 9, "$lt": 7}}"#, [1]),
            (#"{"n": {"$exists": false}}"#, [1]),
            (#"{"n": {"$ne": 1}}"#, [1, 2]),
            (#"{"$or": [{"n": {"$gt": 1, "$lt": 3}}, {"n": 4}]}"#, [1]),
            (#"{"$or": [{"n": 1}, {"m": 1}]}"#, [1, 2]),
            (#"{"$expr": {"$eq": ["$n", 9]}}"#, [2]),
            (#"{"$expr": {"$eq": [1, "$n"]}}"#, [1]),
            (#"{"$expr": {"$gt": ["$n", 7]}}"#, [2]),
            (#"{"$expr": {"$gt": [3, "$n"]}}"#, [1]),
            (#"{"$expr": {"$lt": ["$n", 5]}}"#, [1, 2]),
            (#"{"$expr": {"$lt": ["$n", null]}}"#, [1]),
            (#"{"$expr": {"$lt": ["$n", "a"]}}"#, [1, 2]),
            (#"{"$expr": {"$gte": ["$n", "a"]}}"#, [2]),
            (#"{"$expr": {"$ne": ["$n", 9]}}"#, [1, 2]),
            (#"{"$expr": {"$eq": ["$n", "$m"]}}"#, [1, 2]),
            (#"{"$expr": {"$eq": ["$n", {"$add": [4, 5]}]}}"#, [2]),
            (#"{"$expr": {"$eq": ["$n", [9]]}}"#, [1, 2]),
            (#"{"$expr": {"$eq": ["$n", {"$rand": {}}]}}"#, [1, 2]),
            (#"{"$expr": {"$in": ["$n", [9]]}}"#, [1, 2]),
            (#"{"$expr": {"$and": [{"$gt": ["$n", 6]}, {"$eq": ["$m", "$k"]}]}}"#, [2]),
            (#"{"$expr": {"$or": [{"$eq": ["$n", 1]}, {"$eq": ["$n", 2]}]}}"#, [1]),
            (#"{"$expr": {"$or": [{"$eq": ["$n", 1]}, {"$eq": ["$m", 2]}]}}"#, [1, 2]),
            (#"{"$expr": {"$eq": ["$n", "$$wanted"]}}"#, [2]),
            (#"{"$alwaysFalse": 1}"#, [1, 2]),
            (#"{"n": 9, "m": {"$in": []}}"#, [1, 2]),
            (#"{"n": {"$gt": 6}, "m": {"$in": []}}"#, [1, 2]),
            (#"{"$or": [{"n": 9}, {"m": {"$in": []}}]}"#, [2]),
            (#"{"$expr": false}"#, [1, 2]),
            (#"{"$nor": [{"n": {"$lt": 7}}]}"#, [1, 2]),
            (#"{"n": {"$elemMatch": {"$eq": 9}}}"#, [2]),
            (#"{"n": {"$all": [9]}}"#, [2]),
            (#"{"n": {"$type": "string"}}"#, [2]),
        ])
    func singleField(filter: String, expected: [Int]) throws {
        var harness = split(["n": 1], at: ["n": 5])
        #expect(try shards(filter, &harness) == expected)
    }

    @Test(
        "A compound key with a bound that ends in MinKey",
        arguments: [
            (#"{"land": "NL"}"#, [2]),
            (#"{"land": "DE"}"#, [1]),
            (#"{"land": {"$lt": "NL"}}"#, [1, 2]),
            (#"{"land": {"$gte": "NL"}}"#, [2]),
            (#"{"land": {"$in": ["NL", "PL"]}}"#, [2]),
            (#"{"land": "NL", "user": {"$lt": 3}}"#, [2]),
            (#"{"user": 1}"#, [1, 2]),
        ])
    func boundAtMinKey(filter: String, expected: [Int]) throws {
        var harness = split(["land": 1, "user": 1], at: ["land": "NL", "user": .minKey])
        #expect(try shards(filter, &harness) == expected)
    }

    @Test(
        "A compound key that is split within one value of its first field",
        arguments: [
            (#"{"land": "NL"}"#, [1, 2]),
            (#"{"land": {"$gt": "NL"}}"#, [1, 2]),
            (#"{"land": {"$gte": "NL"}, "user": 7}"#, [2]),
            (#"{"land": {"$lte": "NL"}, "user": {"$in": [1, 2]}}"#, [1]),
            (#"{"land": "NL", "user": {"$lt": 5}}"#, [1, 2]),
            (#"{"land": "NL", "user": {"$in": [6, 7]}}"#, [2]),
            (#"{"$or": [{"land": "DE", "user": 9}, {"land": "NL", "user": 1}]}"#, [1, 2]),
            (#"{"land": "PL", "user": {"$gt": 9, "$lt": 7}}"#, [1]),
        ])
    func boundInsidePrefix(filter: String, expected: [Int]) throws {
        var harness = split(["land": 1, "user": 1], at: ["land": "NL", "user": 5])
        #expect(try shards(filter, &harness) == expected)
    }

    @Test(
        "A dotted key, whose upper chunk was moved by a dotted find",
        arguments: [
            (#"{"home.zip": 700}"#, [2]),
            (#"{"home.zip": 100}"#, [1]),
            (#"{"home": {"zip": 700}}"#, [2]),
            (#"{"home": {"city": "A", "zip": 100}}"#, [1]),
            (#"{"home": {"city": "A"}}"#, [1, 2]),
            (#"{"home": {"$in": [{"zip": 700}, {"zip": 800}]}}"#, [1, 2]),
            (#"{"$expr": {"$eq": ["$home.zip", 700]}}"#, [2]),
        ])
    func dottedKey(filter: String, expected: [Int]) throws {
        var harness = split(["home.zip": 1], at: ["home.zip": 500], moving: ["home.zip": 700])
        #expect(try shards(filter, &harness) == expected)
    }

    @Test(
        "A hashed key",
        arguments: [
            (#"{"n": {"$exists": false}}"#, [2]),
            (#"{"n": null}"#, [2]),
            (#"{"n": {"$exists": true}}"#, [1, 2]),
            (#"{"$expr": {"$eq": ["$n", 9]}}"#, [2]),
            (#"{"$expr": {"$gt": ["$n", 9]}}"#, [1, 2]),
        ])
    func hashedKey(filter: String, expected: [Int]) throws {
        var harness = split(["n": "hashed"], at: ["n": .int64(0)], moving: ["n": .null])
        #expect(try shards(filter, &harness) == expected)
    }

    @Test("explain of a write uses its let variables")
    func explainedWrite() throws {
        var harness = split(["n": 1], at: ["n": 5])
        let statement: BSONValue = ["q": ["$expr": ["$eq": ["$n", "$$wanted"]]], "limit": 0]
        #expect(
            try shards(explaining: ["delete": "items", "deletes": [statement], "let": ["wanted": 9]], &harness) == [2])
    }

    @Test("split divides the chunk that a dotted find names")
    func dottedSplit() throws {
        var harness = split(["home.zip": 1], at: ["home.zip": 500], moving: ["home": ["zip": 700]])
        let documents = [600, 700, 800, 900].map { zip -> BSONValue in ["home": ["zip": .int32(zip)]] }
        harness.run(["insert": "items", "documents": .array(documents)], in: "test")
        harness.run(["split": "test.items", "find": ["home.zip": 700]])
        let bounds = try harness.cluster.chunkFacts(Namespace("test", "items")).map { $0.min["home.zip"]?.int64 }
        #expect(bounds == [nil, 500, 800])
    }

    @Test("The find of moveChunk must fix the shard key", arguments: [#"{"n": {"$gt": 1}}"#, #"{"n": [1]}"#])
    func unfixedKey(find: String) throws {
        var harness = split(["n": 1], at: ["n": 5], moving: ["n": ["$eq": 5]])
        let reply = harness.run(["moveChunk": "test.items", "find": try ExtendedJSON.parse(find), "to": "shard-02"])
        #expect(reply["code"]?.int64 == 656_450)
    }

    @Test("A multi-update can upsert if it fixes the parent of a dotted key")
    func upsertByParent() {
        var harness = split(["home.zip": 1], at: ["home.zip": 500])
        let statement: BSONValue = [
            "q": ["home": ["zip": 700]], "u": ["$set": ["a": 1]], "multi": true, "upsert": true,
        ]
        harness.run(["update": "items", "updates": [statement]], in: "test")
        #expect(harness.documents() == [1, 1])
    }
}
