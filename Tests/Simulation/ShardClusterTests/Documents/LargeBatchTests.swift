import BSON
import Testing

@testable import ShardCluster

/// Results that are larger than the 16 MB of one reply.
@Suite struct LargeBatchTests {
    private static let count = 20
    private var harness = AdminHarness()

    init() {
        harness.run(["shardCollection": "t.sharded", "key": ["key": 1]], in: "admin")
        let text = BSONValue.string(String(repeating: "x", count: 1_000_000))
        for collection: BSONValue in ["plain", "sharded"] {
            for id in 0..<Int32(Self.count) {
                harness.run(
                    ["insert": collection, "documents": [["_id": .int32(id), "key": 1, "text": text]]], in: "t")
            }
        }
    }

    /// The number of documents in each batch, until the cursor is closed.
    private mutating func batches(_ command: BSONDocument, of collection: BSONValue) throws -> [Int] {
        var cursor = try #require(harness.run(command, in: "t")["cursor"]?.document)
        var sizes = [try #require(cursor["firstBatch"]?.array).count]
        while let id = cursor["id"], id.int64 != 0, sizes.count < Self.count {
            cursor = try #require(harness.run(["getMore": id, "collection": collection], in: "t")["cursor"]?.document)
            sizes.append(try #require(cursor["nextBatch"]?.array).count)
        }
        return sizes
    }

    @Test(arguments: ["plain", "sharded"] as [BSONValue])
    mutating func cursorReturnsTheRest(collection: BSONValue) throws {
        let commands: [BSONDocument] = [
            ["find": collection],
            ["find": collection, "filter": ["key": 1]],
            ["find": collection, "sort": ["_id": -1]],
            ["find": collection, "limit": 20],
            ["find": collection, "batchSize": 1_000],
            ["aggregate": collection, "pipeline": [], "cursor": [:]],
        ]
        for command in commands {
            #expect(try batches(command, of: collection) == [16, 4], "\(command)")
        }
    }

    @Test mutating func singleBatchClosesTheCursor() throws {
        #expect(try batches(["find": "plain", "singleBatch": true], of: "plain") == [16])
    }

}
