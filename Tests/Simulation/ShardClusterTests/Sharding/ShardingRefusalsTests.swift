import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// Commands that MongoDB 8.0 refuses.
@Suite struct ShardingRefusalsTests {
    struct Case: Sendable, CustomTestStringConvertible {
        let setup: [BSONDocument]
        let command: BSONDocument
        /// Nil where the server gives none.
        let code: Int64?

        init(_ code: Int64?, _ command: BSONDocument, after setup: BSONDocument...) {
            (self.code, self.command, self.setup) = (code, command, setup)
        }

        var testDescription: String { command.serverText }
    }

    private static let zone: BSONDocument = ["addShardToZone": "shard-02", "zone": "Z"]
    private static let hashed: BSONDocument = ["shardCollection": "test.h", "key": ["n": "hashed"]]
    private static let indexes: BSONDocument = [
        "createIndexes": "c",
        "indexes": [
            ["key": ["n": 1, "a": 1], "name": "arrays"], ["key": ["n": 1, "b": 1], "name": "b", "hidden": true],
        ],
    ]

    private static func merge(_ document: BSONValue, _ stage: BSONValue = "c") -> BSONDocument {
        ["aggregate": "c", "cursor": [:], "pipeline": [["$replaceWith": document], ["$merge": stage]]]
    }

    private static func inTransaction(_ stage: BSONValue) -> BSONDocument {
        [
            "aggregate": "c", "cursor": [:], "pipeline": [stage], "txnNumber": .int64(1), "startTransaction": true,
            "autocommit": false, "lsid": ["id": .binary(BSONBinary(subtype: 4, bytes: Array(repeating: 1, count: 16)))],
        ]
    }

    private static func presplit(_ code: Int64, _ min: [BSONValue], _ max: [BSONValue]) -> Case {
        let fields = ["a", "b", "c"]
        let (min, max) = (BSONDocument(Array(zip(fields, min))), BSONDocument(Array(zip(fields, max))))
        return Case(
            code, ["shardCollection": "test.p", "key": ["a": 1, "b": "hashed", "c": 1], "presplitHashedZones": true],
            after: zone, ["updateZoneKeyRange": "test.p", "min": .document(min), "max": .document(max), "zone": "Z"])
    }

    private static let cases: [Case] = [
        Case(
            163, ["removeShard": "shard-02"], after: zone,
            ["updateZoneKeyRange": "test.c", "min": ["n": 1], "max": ["n": 2], "zone": "Z"]),
        Case(70, ["enableSharding": "fresh", "primaryShard": "shard-03"], after: ["removeShard": "shard-03"]),
        Case(370, ["dropIndexes": "c", "index": "n_1"], after: indexes),
        Case(72, ["collMod": "c", "index": ["name": "n_1", "hidden": true]], after: indexes),
        Case(nil, ["split": "test.c", "middle": ["n": [3]]]),
        Case(2, ["split": "test.c", "middle": ["n": ["$a": 1]]]),
        Case(87, ["split": "test.h", "middle": ["n": "abc"]], after: hashed),
        Case(87, ["split": "test.h", "middle": ["n": .int32(5)]], after: hashed),
        Case(13388, ["moveRange": "test.c", "min": ["n": [4]], "toShard": "shard-02"]),
        Case(2, ["updateZoneKeyRange": "test.c", "min": ["n": [4]], "max": ["n": [5]], "zone": "Z"], after: zone),
        presplit(31388, [.minKey, .minKey, .minKey], ["A", .maxKey, .maxKey]),
        presplit(31389, ["A", .int64(1), .minKey], ["B", .maxKey, .maxKey]),
        presplit(31390, ["A", .minKey, .minKey], ["A", .maxKey, .maxKey]),
        presplit(31391, ["A", .minKey, 1], ["B", .maxKey, .maxKey]),
        Case(263, inTransaction(["$unionWith": "c"])),
        Case(263, inTransaction(["$facet": ["a": [["$unionWith": "c"]]]])),
        Case(51132, merge(["_id": 2])),
        Case(11000, merge(["_id": 1, "n": 2])),
        Case(20, merge(["_id": 1, "n": 1], ["into": "c", "whenMatched": [["$set": ["n": 2]]]])),
    ]

    private func reply(to test: Case) -> BSONDocument {
        var harness = AdminHarness(shards: 3)
        func run(_ command: BSONDocument) -> BSONDocument {
            harness.run(command, in: command.firstValue == "c" ? "test" : "admin")
        }
        let common: [BSONDocument] = [
            ["shardCollection": "test.c", "key": ["n": 1]],
            ["insert": "c", "documents": [["_id": 1, "n": 1, "a": [1, 2]]]],
        ]
        for command in common + test.setup { #expect(run(command)["ok"] == 1.0, "\(command)") }
        return run(test.command)
    }

    @Test(arguments: cases) func isRefused(_ test: Case) {
        let refusal = reply(to: test)
        #expect(refusal["ok"] == 0.0)
        #expect(refusal["code"]?.int64 == test.code)
    }

    @Test func removeShardListsAllUnshardedCollections() {
        var harness = AdminHarness()
        harness.run(["shardCollection": "test.c", "key": ["n": 1]])
        harness.run(["insert": "u", "documents": [[:]]], in: "test")
        harness.run(["create": "v", "viewOn": "u", "pipeline": []], in: "test")
        #expect(harness.run(["removeShard": "shard-01"])["collectionsToMove"] == ["test.u"])
        #expect(harness.run(["removeShard": "shard-01"])["remaining"]?.document?["collectionsToMove"] == .int64(1))
        harness.run(["movePrimary": "test", "to": "shard-02"])
        #expect(harness.run(["removeShard": "shard-01"])["collectionsToMove"] == [])
    }
}
