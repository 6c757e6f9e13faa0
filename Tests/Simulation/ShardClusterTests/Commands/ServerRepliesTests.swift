import BSON
import Testing

@testable import ShardCluster

/// Replies of a MongoDB 8.0 router.
@Suite struct ServerRepliesTests {
    private var harness = AdminHarness(shards: 2)

    init() {
        harness.run(["insert": "plain", "documents": [["_id": 1], ["_id": 2], ["_id": 3]]], in: "t")
        harness.run(["shardCollection": "t.s", "key": ["k": 1]])
        harness.run(["split": "t.s", "middle": ["k": 10]])
    }

    /// The codes are null where the server gives none.
    @Test(
        arguments: [
            (["split": "t.s"], nil, "need to specify find/bounds or middle"),
            (["split": "t.s", "middle": [:]], nil, "need to specify find/bounds or middle"),
            (["split": "t.s", "middle": 5], nil, "wrong type for 'middle' field, expected object, found middle: 5"),
            (
                ["split": "t.s", "middle": ["k": 10]], nil,
                "new split key { k: 10 } is a boundary key of existing chunk [{ k: 10 },{ k: MaxKey })"
            ),
            (
                ["split": "t.s", "middle": ["j": 10]], nil,
                "new split key { j: 10 } is not valid for shard key pattern { k: 1 }"
            ),
            (["split": "t.s", "find": ["k": 3], "middle": ["k": 3]], nil, "cannot specify find and middle together"),
            (["split": "t.s", "find": ["z": 3]], nil, "no shard key found in chunk query { z: 3 }"),
            (
                ["split": "t.s", "bounds": [["k": 1], ["k": 2]]], nil,
                "no chunk found with the shard key bounds [{ k: 1 }, { k: 2 })"
            ),
            (["moveChunk": "t.s", "to": "shard-01"], 72, "need to specify query or bounds"),
            (
                ["moveChunk": "t.s", "find": ["z": 1], "to": "shard-01"], 656_450,
                "no shard key found in chunk query { z: 1 }"
            ),
            (["clearJumboFlag": "t.s"], 72, "need to specify find or bounds"),
            (["mergeChunks": "t.s"], nil, "no bounds were specified"),
            (["mergeChunks": "t.s", "bounds": [["k": 1]]], nil, "only a min and max bound may be specified"),
            (
                ["mergeChunks": "t.s", "bounds": [["k": 3], ["k": 1]]], 8,
                "the specified max bound must be greater than the specified min bound"
            ),
            (
                ["mergeChunks": "t.s", "bounds": [["k": 1], ["k": 2]]], 13_388,
                "Range with bounds [{ k: 1 }, { k: 2 }) is not owned by this shard."
            ),
            (
                ["mergeChunks": "t.s", "bounds": [["k": 10], ["k": 11]]], 13_388,
                "Shard does not contain a sequence of chunks that exactly fills the range [{ k: 10 }, { k: 11 })"
            ),
            (["replSetGetStatus": 1], nil, "replSetGetStatus is not supported through mongos"),
            (["replSetGetConfig": 1], 59, "no such cmd: replSetGetConfig"),
            (["shardingState": 1], 59, "no such cmd: shardingState"),
            (["explain": ["nope": 1]], 59, "Explain failed due to unknown command: nope"),
            (["explain": ["ping": 1]], 20, "Cannot explain cmd: ping"),
            (
                ["getMore": 5, "collection": "plain"], 14,
                "BSON field 'getMore.getMore' is the wrong type 'int', expected type 'long'"
            ),
            (
                ["killCursors": "plain", "cursors": [.int64(5), 5]], 14,
                "BSON field 'killCursors.cursors.1' is the wrong type 'int', expected type 'long'"
            ),
            (
                ["enableSharding": "admin"], 72,
                "Database admin could not be created :: caused by :: Cannot manually create database 'admin'"
            ),
            (
                ["enableSharding": "new", "primaryShard": "nope"], 70,
                "Database new could not be created :: caused by :: Shard nope not found"
            ),
            (
                ["movePrimary": "t", "to": "nope"], 70,
                "requested primary shard nope does not exist :: caused by :: Shard nope not found"
            ),
            (
                ["shardCollection": "config.x", "key": ["z": 1]], 20,
                "Special collection 'config.x' can't be registered in the sharding catalog"
            ),
            (
                ["shardCollection": "t.h", "key": ["z": "hashed", "y": "hashed"]], 2,
                "Shard key { z: \"hashed\", y: \"hashed\" } can contain at most one 'hashed' field. Failed to parse field y"
            ),
            (["distinct": "c"], 40_414, "BSON field 'distinctCommandRequest.key' is missing but a required field"),
            (["create": ""], 73, "Invalid namespace specified: admin"),
            (["create": "a$b"], 73, "Invalid collection name: a$b"),
        ] as [(BSONDocument, Int64?, String)])
    func refuses(_ command: BSONDocument, _ code: Int64?, _ message: String) {
        var harness = harness
        let reply = harness.run(command)
        #expect(reply["ok"] == 0.0 && reply["errmsg"]?.string == message)
        #expect(reply["code"]?.int64 == code && (reply["codeName"] == nil) == (code == nil))
    }

    @Test mutating func countsByShard() throws {
        let primary = try #require(harness.run(["getDatabaseVersion": "t"])["primaryShard"]?.string)
        func shares(_ command: BSONDocument) -> BSONDocument? {
            var harness = harness
            return harness.run(command, in: "t")["shards"]?.document
        }
        #expect(shares(["count": "plain"]) == [primary: 3])
        #expect(shares(["count": "plain", "skip": 1, "limit": 1]) == [primary: 2])
        #expect(shares(["count": "none"]) == [primary: 0])
        #expect(harness.run(["count": "none"], in: "missing")["shards"] == [:])
        let direct = harness.run(["count": "plain"], in: "t", on: .primary(ShardID(0)))
        #expect(direct["shards"] == nil)
    }

    @Test mutating func indexRepliesAreAlsoGivenByShard() {
        let command: BSONDocument = ["createIndexes": "plain", "indexes": [["key": ["a": 1], "name": "a_1"]]]
        let created = harness.run(command, in: "t")
        #expect(created["commitQuorum"] == "votingMembers" && created["numIndexesAfter"] == 2)
        #expect(created["raw"]?.document?.first?.value.document?["numIndexesAfter"] == 2)
        let dropped = harness.run(["dropIndexes": "plain", "index": "*"], in: "t")
        #expect(dropped["nIndexesWas"] == 2 && dropped["raw"]?.document?.count == 1)
        let sharded = harness.run(command.setting("createIndexes", "s"), in: "t")
        #expect(sharded["numIndexesAfter"] == nil && sharded["raw"]?.document?.count == 1)
    }

    @Test mutating func sizesIncludeIndexes() throws {
        let statistics = harness.run(["collStats": "plain"], in: "t")
        let size = try #require(statistics["indexSizes"]?.document?["_id_"]?.int64)
        #expect(size > 0 && statistics["totalIndexSize"]?.int64 == size)
        #expect(statistics["totalSize"]?.int64 == size + (statistics["storageSize"]?.int64 ?? 0))
        #expect(harness.run(["dbStats": 1], in: "t")["indexSize"]?.int64 ?? 0 >= size)
    }
}
