import BSON
import SimKernel
import Testing

@testable import ShardCluster
@testable import ShardStorage

/// Which existing indexes support a shard key. The expected values are those of MongoDB 8.0.
struct ShardKeyIndexTests {
    struct Example: Sendable {
        let documents: [BSONValue]
        let index: BSONValue
        var unique = false
        /// Nil if the collection can be sharded by `{a: 1}`.
        let error: String?
    }

    private static let missing =
        "Please create an index that starts with the proposed shard key before sharding the collection."
    private static let notUsable =
        "couldn't find valid index for shard key\nIndex _id_ cannot be used for sharding because: Shard key is not a prefix "
        + "of index key.\nIndex i cannot be used for sharding because: "
    private static let notUnique =
        "can't shard collection test.k, { a: 1 } index not unique, and unique index explicitly specified"

    static let examples: [Example] = [
        Example(documents: [["a": 1], ["a": 1]], index: ["key": ["a": 1]], unique: true, error: notUnique),
        Example(documents: [], index: ["key": ["a": 1]], unique: true, error: notUnique),
        Example(documents: [["a": 1]], index: ["key": ["a": 1], "unique": true], unique: true, error: nil),
        Example(documents: [["a": 1]], index: ["key": ["a": 1], "unique": true], error: nil),
        Example(
            documents: [["a": 1]], index: ["key": ["a": 1, "b": 1], "unique": true], unique: true, error: missing),
        Example(documents: [], index: ["key": ["a": 1, "b": 1]], unique: true, error: nil),
        Example(
            documents: [], index: ["key": ["b": 1], "unique": true],
            error:
                "can't shard collection 'test.k' with unique index on { b: 1 }, proposed shard key { a: 1 } and collation "
                + "{}. Uniqueness can't be maintained unless shard key is a prefix and has simple collation"),
        Example(
            documents: [["a": 1, "b": [1, 2]]], index: ["key": ["a": 1, "b": 1]],
            error: notUsable + "Index key is multikey."),
        Example(
            documents: [["a": 1]], index: ["key": ["a": 1], "partialFilterExpression": ["a": ["$gt": 0]]],
            error: notUsable + "Index key is partial."),
        Example(
            documents: [["a": 1]], index: ["key": ["a": 1], "sparse": true],
            error: missing + "  Index name: \"i\" cannot be used for sharding because [ Index key is sparse. ]"),
        Example(documents: [["a": 1]], index: ["key": ["a": -1]], error: missing),
        Example(
            documents: [["a": 1]], index: ["key": ["a": 1], "hidden": true],
            error: String(notUsable.prefix { $0 != "\n" })
                + "\nIndex _id_ cannot be used for sharding because: Shard key is not a prefix of index key."),
        Example(documents: [["a": 1]], index: ["key": ["a": "hashed"]], error: missing),
    ]

    @Test(arguments: examples.indices)
    func shardCollection(_ place: Int) {
        let example = Self.examples[place]
        var harness = AdminHarness()
        if !example.documents.isEmpty {
            harness.run(["insert": "k", "documents": .array(example.documents)], in: "test")
        }
        var index = example.index.document ?? [:]
        index.append("name", "i")
        harness.run(["createIndexes": "k", "indexes": [.document(index)]], in: "test")
        let reply = harness.run(["shardCollection": "test.k", "key": ["a": 1], "unique": .bool(example.unique)])
        #expect(reply["errmsg"]?.string == example.error)
        #expect(reply["code"]?.int64 == example.error.map { _ in 72 })
    }

    @Test func refineCollectionShardKey() {
        var harness = AdminHarness()
        let refine: BSONDocument = ["refineCollectionShardKey": "test.r", "key": ["a": 1, "b": 1]]
        #expect(harness.run(refine)["errmsg"] == "database test not found")
        harness.run(["insert": "r", "documents": [["a": 1, "b": [1, 2]]]], in: "test")
        #expect(harness.run(refine)["code"]?.int64 == 118)
        harness.run(["drop": "r"], in: "test")
        let gone = harness.run(refine)
        #expect(gone["code"]?.int64 == 26)
        #expect(gone["errmsg"] == "RefineCollectionShardKey: collection test.r does not exists")
        harness.run(["shardCollection": "test.r", "key": ["a": 1]])
        harness.run(["insert": "r", "documents": [["a": 1, "b": [1, 2]]]], in: "test")
        harness.run(["createIndexes": "r", "indexes": [["key": ["a": 1, "b": 1], "name": "a_1_b_1"]]], in: "test")
        let refused = harness.run(refine)
        #expect(refused["code"]?.int64 == 72)
        #expect(
            refused["errmsg"]?.string?.hasSuffix(
                "Index a_1_b_1 cannot be used for sharding because: Index key is multikey.") == true)
    }

    /// Chunks are measured in an index without arrays, in which a document has one entry.
    @Test func sizesDoNotCountArrays() throws {
        var harness = AdminHarness()
        harness.run(["shardCollection": "test.m", "key": ["a": 1]])
        harness.run(["createIndexes": "m", "indexes": [["key": ["a": 1, "b": 1], "name": "ab"]]], in: "test")
        harness.run(["insert": "m", "documents": [["a": 1, "b": [1, 2, 3]]]], in: "test")
        #expect(try harness.cluster.chunkFacts(Namespace("test", "m")).map(\.documents) == [1])
    }

    @Test(arguments: [false, true]) func documentsMoveThroughAMultikeyIndex(reshards: Bool) {
        var harness = AdminHarness()
        harness.run(["balancerStop": 1])
        harness.run(["createIndexes": "m", "indexes": [["key": ["a": 1, "b": 1], "name": "ab"]]], in: "test")
        harness.run(["shardCollection": "test.m", "key": reshards ? ["_id": 1] : ["a": 1]])
        let documents: [BSONValue] = (0..<40).map { ["a": .int32($0), "b": [1, 2]] }
        harness.run(["insert": "m", "documents": .array(documents)], in: "test")
        let reshard: BSONDocument = ["reshardCollection": "test.m", "key": ["a": 1], "numInitialChunks": 2]
        let move: BSONDocument = ["moveChunk": "test.m", "find": ["a": 5], "to": "shard-02", "_waitForDelete": true]
        #expect(harness.run(reshards ? reshard : move)["ok"]?.double == 1)
        #expect(harness.run(["count": "m"], in: "test")["n"]?.int64 == 40)
    }

    /// A resharding counts the orphans in the shard key's index, and subtracts them.
    @Test(arguments: [false, true])
    func reshardingCountsNoOrphans(isMultikey: Bool) throws {
        var harness = AdminHarness()
        let name = Namespace("test", "m")
        harness.run(["balancerStop": 1])
        if isMultikey {
            harness.run(["createIndexes": "m", "indexes": [["key": ["a": 1, "b": 1], "name": "ab"]]], in: "test")
        }
        harness.run(["shardCollection": "test.m", "key": ["a": 1]])
        harness.run(["insert": "m", "documents": [["a": 0], ["a": 4], ["a": 5, "b": [1, 2]], ["a": 6]]], in: "test")
        harness.run(["split": "test.m", "middle": ["a": 5]])
        #expect(harness.run(["moveChunk": "test.m", "find": ["a": 5], "to": "shard-02"])["errmsg"] == nil)
        let reshard: BSONDocument = ["reshardCollection": "test.m", "key": ["_id": "hashed"], "numInitialChunks": 2]
        _ = harness.cluster.begin(reshard, database: "admin", on: nil)
        var counted: Int?
        while counted == nil, let phase = harness.cluster.resharding?.phase {
            if case .applying(let applied) = phase { counted = applied }
            harness.advance(to: try #require(harness.cluster.nextEventTime))
        }
        let stored: [Int] = harness.cluster.donors(of: name, keepingOrphans: true).map { $0.stored.count }
        #expect(counted == 4 && stored.sorted() == [2, 4])
    }

    /// Each command has its own error for a collection that is missing or not sharded.
    @Test(
        arguments: [
            (
                ["moveChunk": "test.c", "find": ["a": 1], "to": "shard-02"], 118,
                "Expected collection test.c to be sharded"
            ),
            (["split": "test.c", "middle": ["a": 1]], 118, "Expected collection test.c to be sharded"),
            (["moveRange": "test.c", "min": ["a": 1], "toShard": "shard-02"], 26, "collection test.c not found"),
            (["balancerCollectionStatus": "test.c"], 118, "Collection unsharded or undefined"),
            (["reshardCollection": "test.c", "key": ["b": 1]], 26, "Expected collection test.c to be tracked"),
            (["unshardCollection": "test.c"], 26, "Expected collection test.c to be tracked"),
        ] as [(BSONDocument, Int64, String)])
    func collectionIsNotSharded(_ command: BSONDocument, _ code: Int64, _ message: String) {
        var harness = AdminHarness()
        harness.run(["insert": "other", "documents": [["a": 1]]], in: "test")
        let reply = harness.run(command)
        #expect(reply["code"]?.int64 == code)
        #expect(reply["errmsg"]?.string == message)
    }
}
