import BSON
import Testing

@testable import ShardCluster

/// bulkWrite of 8.0. The replies are those of MongoDB 8.0.23.
@Suite struct BulkWriteTests {
    private var harness = AdminHarness()
    private static let namespaces: BSONValue = [["ns": "t.a"], ["ns": "t.b"]]

    /// `t.b` is sharded: documents from 100 on lie on the second shard.
    init() {
        harness.run(["shardCollection": "t.b", "key": ["_id": 1]])
        harness.run(["moveRange": "t.b", "min": ["_id": 100], "max": ["_id": .maxKey], "toShard": "shard-02"])
    }

    private mutating func write(_ operations: BSONValue, _ options: BSONDocument = [:]) -> BSONDocument {
        var command: BSONDocument = ["bulkWrite": 1, "ops": operations, "nsInfo": Self.namespaces]
        command.append(fieldsOf: options)
        return harness.run(command)
    }

    private func counts(_ reply: BSONDocument) -> [Int64] {
        ["nErrors", "nInserted", "nMatched", "nModified", "nUpserted", "nDeleted"].map { reply[$0]?.int64 ?? -1 }
    }

    private func results(_ reply: BSONDocument) -> BSONValue? { reply.value(at: ["cursor", "firstBatch"]) }

    @Test mutating func writesToSeveralCollections() {
        let inserted = write([
            ["insert": 0, "document": ["_id": 1, "x": 1]], ["insert": 1, "document": ["_id": 1, "x": 1]],
            ["insert": 1, "document": ["_id": 200, "x": 1]],
        ])
        #expect(counts(inserted) == [0, 3, 0, 0, 0, 0])
        #expect(inserted.value(at: ["cursor", "ns"]) == "admin.$cmd.bulkWrite")
        let changed = write([
            ["update": 0, "filter": ["_id": 1], "updateMods": ["$set": ["x": 2]]],
            ["update": 0, "filter": ["_id": 8], "updateMods": ["$set": ["x": 2]], "upsert": true],
            ["update": 1, "filter": [:], "updateMods": ["$inc": ["x": 2]], "multi": true],
            ["delete": 0, "filter": ["_id": 1]], ["delete": 1, "filter": [:], "multi": true],
        ])
        #expect(counts(changed) == [0, 0, 3, 3, 1, 3])
        #expect(
            results(changed) == [
                ["ok": 1.0, "idx": 0, "n": 1, "nModified": 1],
                ["ok": 1.0, "idx": 1, "n": 1, "nModified": 0, "upserted": ["_id": 8]],
                ["ok": 1.0, "idx": 2, "n": 2, "nModified": 2], ["ok": 1.0, "idx": 3, "n": 1],
                ["ok": 1.0, "idx": 4, "n": 2],
            ])
        #expect(harness.faults == [])
    }

    @Test mutating func anOrderedBatchEndsAtTheFirstError() {
        let operations: BSONValue = [
            ["insert": 0, "document": ["_id": 1]], ["insert": 0, "document": ["_id": 1]],
            ["insert": 0, "document": ["_id": 2]],
        ]
        let ordered = write(operations)
        #expect(counts(ordered) == [1, 1, 0, 0, 0, 0])
        #expect(results(ordered)?.array?.last?.document?["code"]?.int64 == 11_000)
        let unordered = write(operations, ["ordered": false, "errorsOnly": true])
        #expect(counts(unordered) == [2, 1, 0, 0, 0, 0])
        #expect(results(unordered)?.array?.map { $0.document?["idx"]?.int64 } == [0, 1])
    }

    /// A retry with the same txnNumber repeats the results and writes nothing.
    @Test mutating func isRetryable() {
        let session: BSONDocument = [
            "lsid": ["id": .binary(BSONBinary(subtype: 4, bytes: Array(repeating: 7, count: 16)))],
            "txnNumber": .int64(5),
        ]
        let operations: BSONValue = [
            ["insert": 0, "document": ["_id": 4]],
            ["update": 0, "filter": ["_id": 4], "updateMods": ["$inc": ["n": 1]]],
        ]
        #expect(write(operations, session)["retriedStmtIds"] == [])
        let again = write(operations, session)
        #expect(again["retriedStmtIds"] == [0, 1])
        #expect(counts(again) == [0, 1, 1, 1, 0, 0])
        let found = harness.run(["find": "a"], in: "t")
        #expect(found.value(at: ["cursor", "firstBatch"]) == [["_id": 4, "n": 1]])
        let many = write(
            [["update": 0, "filter": [:], "updateMods": ["$inc": ["n": 1]], "multi": true]],
            session.setting("txnNumber", .int64(6)))
        #expect(results(many)?.array?.first?.document?["errmsg"] == "Cannot use retryable writes with multi=true")
    }

    @Test mutating func takesPartInTransactions() {
        var session: BSONDocument = [
            "lsid": ["id": .binary(BSONBinary(subtype: 4, bytes: Array(repeating: 8, count: 16)))],
            "txnNumber": .int64(1), "autocommit": false,
        ]
        let start = { (fields: BSONDocument) -> BSONDocument in fields.setting("startTransaction", true) }
        harness.run(["create": "a"], in: "t")
        let inserted = write(
            [["insert": 0, "document": ["_id": 1]], ["insert": 1, "document": ["_id": 100]]], start(session))
        #expect(counts(inserted) == [0, 2, 0, 0, 0, 0])
        #expect(harness.run(["count": "a"], in: "t")["n"]?.int64 == 0)
        var commit: BSONDocument = ["commitTransaction": 1]
        commit.append(fieldsOf: session)
        #expect(harness.run(commit)["ok"]?.double == 1)
        #expect(harness.run(["count": "a"], in: "t")["n"]?.int64 == 1)
        session["txnNumber"] = .int64(2)
        _ = write([["insert": 0, "document": ["_id": 2]], ["insert": 0, "document": ["_id": 2]]], start(session))
        commit["txnNumber"] = .int64(2)
        #expect(harness.run(commit)["codeName"] == "NoSuchTransaction")
    }

    @Test mutating func refusesWhatTheServerRefuses() {
        let cases: [(BSONDocument, String)] = [
            (["ops": [], "nsInfo": []], "16 Write batch sizes must be between 1 and 100000. Got 0 operations."),
            (
                ["ops": [["insert": 0]], "nsInfo": [["ns": "t.a"]]],
                "40414 BSON field 'clusterBulkWriteParse.ops.document' is missing but a required field"
            ),
            (
                ["ops": [["foo": 0]], "nsInfo": [["ns": "t.a"]]],
                "40415 BSON field 'clusterBulkWriteParse.foo' is an unknown field."
            ),
            (
                ["ops": [["insert": 2, "document": ["_id": 1]]], "nsInfo": [["ns": "t.a"]]],
                "2 BulkWrite ops entry { insert: 2, document: { _id: 1 } } has an invalid nsInfo index."
            ),
            (
                ["ops": [["insert": 0, "document": [:]]], "nsInfo": [["ns": "foo"]]],
                "73 Invalid namespace specified for bulkWrite: 'foo'"
            ),
        ]
        for (fields, expected) in cases {
            var command: BSONDocument = ["bulkWrite": 1]
            command.append(fieldsOf: fields)
            let reply = harness.run(command)
            #expect("\(reply["code"]?.int64 ?? 0) \(reply["errmsg"]?.string ?? "")" == expected)
        }
        let elsewhere = harness.run(["bulkWrite": 1, "ops": [], "nsInfo": []], in: "t")
        #expect(elsewhere["errmsg"] == "bulkWrite may only be run against the admin database.")
    }
}
