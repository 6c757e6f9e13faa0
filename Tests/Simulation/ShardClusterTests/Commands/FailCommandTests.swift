import BSON
import Testing

@testable import ShardCluster

/// The fail point `failCommand`, and the sessions that `$listLocalSessions` shows.
@Suite struct FailCommandTests {
    private var harness = AdminHarness()

    private mutating func configure(_ mode: BSONValue, _ data: BSONDocument) -> BSONDocument {
        harness.run(["configureFailPoint": "failCommand", "mode": mode, "data": .document(data)])
    }

    @Test mutating func failsAsOftenAsAsked() {
        _ = configure(["times": 2], ["failCommands": ["find"], "errorCode": 91])
        for _ in 0..<2 {
            let reply = harness.run(["find": "t"], in: "t")
            #expect(reply["codeName"] == "ShutdownInProgress")
            #expect(reply["errmsg"] == "Failing command via 'failCommand' failpoint")
            #expect(harness.run(["ping": 1])["ok"]?.double == 1)
        }
        #expect(harness.run(["find": "t"], in: "t")["ok"]?.double == 1)
    }

    @Test mutating func skipsAndDelays() {
        _ = configure(["skip": 1], ["failCommands": ["count"], "blockConnection": true, "blockTimeMS": 700])
        for expected in [false, true] {
            let start = harness.cluster.now
            #expect(harness.run(["count": "t"], in: "t")["ok"]?.double == 1)
            #expect((harness.cluster.now - start >= 700_000) == expected)
        }
        #expect(harness.run(["count": "t", "maxTimeMS": 100], in: "t")["codeName"] == "MaxTimeMSExpired")
        #expect(configure("off", [:])["count"]?.int64 == 2)
        #expect(harness.run(["count": "t", "maxTimeMS": 100], in: "t")["ok"]?.double == 1)
    }

    /// A retryable write gets the label with which a driver retries it; the fail point may give others.
    @Test mutating func labelsErrors() {
        let insert: BSONDocument = [
            "insert": "t", "documents": [["_id": 1]],
            "lsid": ["id": .binary(BSONBinary(subtype: 4, bytes: Array(repeating: 3, count: 16)))],
            "txnNumber": .int64(1),
        ]
        _ = configure(["times": 1], ["failCommands": ["insert"], "errorCode": 91])
        #expect(harness.run(insert, in: "t")["errorLabels"] == ["RetryableWriteError"])
        _ = configure(["times": 1], ["failCommands": ["insert"], "errorCode": 91, "errorLabels": ["Other"]])
        #expect(harness.run(insert, in: "t")["errorLabels"] == ["Other"])
        let concern: BSONDocument = ["code": 91, "errmsg": "down"]
        _ = configure(["times": 1], ["failCommands": ["insert"], "writeConcernError": .document(concern)])
        #expect(harness.run(insert, in: "t")["writeConcernError"] == .document(concern))
        #expect(harness.run(["count": "t"], in: "t")["n"]?.int64 == 1)
    }

    @Test mutating func refusesModesThatTheServerRefuses() {
        let cases: [(BSONValue, String)] = [
            ("foo", "unknown mode: foo"), (3, "'mode' must be a string or JSON object"),
            (["times": -1], "'times' option to 'mode' must be positive"),
            (
                ["x": 1],
                "'mode' must be one of 'off', 'alwaysOn', '{times:n}', '{skip:n}' or '{activationProbability:p}'"
            ),
        ]
        for (mode, message) in cases { #expect(configure(mode, [:])["errmsg"] == .string(message)) }
        let router = harness.run(["configureFailPoint": "hangBeforeSendingPrepare", "mode": "off"])
        #expect(router["errmsg"] == "hangBeforeSendingPrepare not found")
    }

    @Test mutating func localSessionsAreListedUntilTheyEnd() {
        let id = harness.run(["startSession": 1])["id"] ?? .null
        let list: BSONDocument = ["aggregate": 1, "pipeline": [["$listLocalSessions": [:]]], "cursor": [:]]
        let sessions = harness.run(list, in: "config").value(at: ["cursor", "firstBatch"])?.array
        #expect(sessions?.first?.document?["_id"]?.document?["id"] == id.document?["id"])
        harness.run(["killAllSessions": []])
        #expect(harness.run(list, in: "config").value(at: ["cursor", "firstBatch"]) == [])
    }
}
