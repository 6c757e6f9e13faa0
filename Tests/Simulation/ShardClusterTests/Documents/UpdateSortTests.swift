import BSON
import Testing

@testable import ShardCluster

/// `sort` in an update's statement: which of the matching documents is changed.
@Suite struct UpdateSortTests {
    private var harness = AdminHarness()

    /// Documents 0 to 5 with `r` 0, 10, 20 …; as `sharded`, those from 3 on lie on the second shard.
    init() {
        harness.run(["shardCollection": "t.sharded", "key": ["_id": 1]])
        harness.run([
            "moveRange": "t.sharded", "min": ["_id": 3], "max": ["_id": .maxKey], "toShard": "shard-02",
        ])
        let documents = (0..<6).map { BSONValue.document(["_id": .integer($0), "r": .integer(10 * $0)]) }
        for name in ["plain", "sharded"] {
            harness.run(["insert": .string(name), "documents": .array(documents)], in: "t")
        }
    }

    private mutating func update(_ name: String, _ fields: BSONDocument) -> BSONDocument {
        var statement: BSONDocument = ["q": ["r": ["$lt": 50]], "u": ["$set": ["hit": true]]]
        for (key, value) in fields { statement[key] = value }
        return harness.run(["update": .string(name), "updates": [.document(statement)]], in: "t")
    }

    private mutating func hits(_ name: String) -> [Int64] {
        let reply = harness.run(["find": .string(name), "filter": ["hit": true]], in: "t")
        return reply.value(at: ["cursor", "firstBatch"])?.array?.compactMap { $0.document?["_id"]?.int64 } ?? []
    }

    @Test(arguments: ["plain", "sharded"]) mutating func changesTheFirstInItsOrder(_ name: String) {
        #expect(update(name, ["sort": ["r": -1]])["nModified"]?.int64 == 1)
        #expect(hits(name) == [4])
        #expect(update(name, ["sort": ["r": 1]])["nModified"]?.int64 == 1)
        #expect(hits(name).sorted() == [0, 4])
    }

    @Test mutating func followsTheScan() {
        _ = update("plain", ["sort": ["$natural": -1]])
        #expect(hits("plain") == [4])
    }

    /// The errors of one statement, with the server's codes.
    @Test mutating func refusesWhatTheServerRefuses() {
        let cases: [(BSONDocument, Int64, String)] = [
            (["multi": true, "sort": ["r": 1]], 9, "Cannot specify sort with multi=true"),
            (["sort": 1], 14, "BSON field 'update.updates.sort' is the wrong type 'int', expected type 'object'"),
            (["c": ["x": 1]], 51198, "Constant values may only be specified for pipeline updates"),
        ]
        for (fields, code, message) in cases {
            let error = update("plain", fields)["writeErrors"]?.array?.first?.document
            #expect(error?["code"]?.int64 == code)
            #expect(error?["errmsg"]?.string == message)
        }
        #expect(hits("plain") == [])
    }

    @Test mutating func explainShowsTheSort() {
        let statement: BSONValue = ["q": ["r": ["$lt": 50]], "u": ["$set": ["hit": true]], "sort": ["r": -1]]
        let reply = harness.run(["explain": ["update": "plain", "updates": [statement]]], in: "t")
        let plan = reply.value(at: ["queryPlanner", "winningPlan", "shards"])?.array?.first?.document?["winningPlan"]?
            .document
        #expect(plan?["stage"] == "UPDATE")
        #expect(plan?.value(at: ["inputStage", "stage"]) == "SORT")
        #expect(plan?.value(at: ["inputStage", "sortPattern"]) == ["r": -1])
        #expect(plan?.value(at: ["inputStage", "limitAmount"])?.int64 == 1)
    }
}
