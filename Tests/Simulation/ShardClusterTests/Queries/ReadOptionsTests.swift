import BSON
import Testing

@testable import ShardCluster

/// Options of find and aggregate, with the replies of a real 8.0 cluster.
@Suite struct ReadOptionsTests {
    private static func harness() -> AdminHarness {
        var harness = AdminHarness()
        let documents: [BSONValue] = [
            ["_id": 1, "x": 5, "y": 1], ["_id": 2, "x": 3, "y": 2], ["_id": 3, "x": 9, "y": 3],
            ["_id": 4, "x": 5, "y": 0],
        ]
        harness.run(["insert": "m", "documents": .array(documents)], in: "test")
        let indexes: [BSONValue] = [
            ["key": ["x": 1, "y": -1], "name": "x_1_y_-1"], ["key": ["x": -1], "name": "x_-1"],
        ]
        harness.run(["createIndexes": "m", "indexes": .array(indexes)], in: "test")
        return harness
    }

    private static func find(_ options: BSONDocument) -> BSONDocument {
        var harness = harness()
        var command: BSONDocument = ["find": "m"]
        for (key, value) in options { command.append(key, value) }
        return harness.run(command, in: "test")
    }

    @Test(
        arguments: [
            (["min": ["_id": 2], "max": ["_id": 3], "hint": ["_id": 1]], [2]),
            (["max": ["_id": 3], "hint": "_id_"], [1, 2]),
            (["min": ["x": 5, "y": 1], "hint": ["x": 1, "y": -1]], [1, 4, 3]),
            (["max": ["x": 5, "y": 0], "hint": ["x": 1, "y": -1]], [2, 1]),
            (["min": ["x": 5], "max": ["x": 3], "hint": ["x": -1]], [1, 4]),
            (["min": ["x": 3, "y": 9], "filter": ["y": ["$gte": 1]], "hint": ["x": 1, "y": -1]], [2, 1, 3]),
            (["min": [:], "hint": ["_id": 1]], [1, 2, 3, 4]),
        ] as [(BSONDocument, [Int64])]) func anIndexIsScannedBetweenTwoKeys(_ options: BSONDocument, _ ids: [Int64])
    {
        let batch = Self.find(options).value(at: ["cursor", "firstBatch"])?.array
        #expect(batch?.compactMap { $0.document?["_id"]?.int64 } == ids)
    }

    @Test(
        arguments: [
            (["min": ["x": 1]], 291, "a hint of which index to use must be provided"),
            (["min": ["_id": 1], "hint": ["$natural": 1]], 291, "min and max are incompatible with $natural"),
            (["min": ["x": 3], "hint": ["_id": 1]], 51174, "The index chosen is not compatible with min/max"),
            (["min": ["x": 3], "hint": ["x": 1, "y": -1]], 51174, "The index chosen is not compatible with min/max"),
            (
                ["min": ["x": 3], "max": ["x": 5], "hint": ["x": -1]], 51175,
                "does not come before the value provided for max()"
            ),
            (
                ["min": ["_id": 3], "max": ["x": 3], "hint": ["_id": 1]], 51176,
                "min and max must have the same field names"
            ),
        ] as [(BSONDocument, Int64, String)]) func wrongLimitsAreRefused(
            _ options: BSONDocument, _ code: Int64, _ text: String
        )
    {
        let reply = Self.find(options)
        #expect(reply["code"]?.int64 == code)
        #expect(reply["errmsg"]?.string?.contains(text) == true, "\(reply)")
    }

    @Test(
        arguments: [
            (["returnKey": true, "filter": ["x": 5], "hint": ["x": 1, "y": -1]], ["x": 5, "y": 1]),
            (["returnKey": true], [:]),
            (["showRecordId": true, "projection": ["_id": 0, "x": 1]], ["x": 5, "$recordId": .int64(1)]),
        ] as [(BSONDocument, BSONDocument)]) func documentsAreShownInOtherForms(
            _ options: BSONDocument, _ first: BSONDocument
        )
    {
        #expect(Self.find(options).value(at: ["cursor", "firstBatch"])?.array?.first?.document == first)
    }

    @Test(arguments: ["$out", "$merge"]) func writingPipelinesRejectLinearizableReads(_ stage: String) {
        var harness = Self.harness()
        let reply = harness.run(
            [
                "aggregate": "m", "pipeline": .array([.document(BSONDocument([(stage, "o")]))]), "cursor": [:],
                "readConcern": ["level": "linearizable"],
            ], in: "test")
        #expect(reply["code"]?.int64 == 72)
        #expect(
            reply["errmsg"]?.string
                == "Command aggregate does not support { readConcern: { level: \"linearizable\", provenance: "
                + "\"clientSupplied\" } } :: caused by :: \(stage) cannot be used with a 'linearizable' read concern level"
        )
        #expect(harness.run(["count": "o"], in: "test")["n"]?.int64 == 0)
    }

    /// A reply includes the time of its snapshot, which can be read again for five minutes.
    @Test func aSnapshotCanBeReadAgain() throws {
        var harness = Self.harness()
        let snapshot: BSONDocument = ["find": "m", "filter": ["_id": 1], "readConcern": ["level": "snapshot"]]
        let time = try #require(harness.run(snapshot, in: "test").value(at: ["cursor", "atClusterTime"]))
        harness.run(["delete": "m", "deletes": [["q": [:], "limit": 0]]], in: "test")
        let again: BSONDocument = [
            "distinct": "m", "key": "x", "readConcern": ["level": "snapshot", "atClusterTime": time],
        ]
        let reply = harness.run(again, in: "test")
        #expect(reply["values"] == [3, 5, 9])
        #expect(reply["atClusterTime"] == time)
        harness.wait(seconds: 301)
        #expect(harness.run(again, in: "test")["code"]?.int64 == 239)
    }
}
