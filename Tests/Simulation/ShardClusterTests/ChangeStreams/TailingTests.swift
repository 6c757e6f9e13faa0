import BSON
import SimKernel
import Testing

@testable import ShardCluster

@Suite struct TailingTests {
    private var harness = ReplicationHarness()

    init() {
        harness.run(["create": "items", "capped": true, "size": 4_096, "max": 3])
        harness.run(harness.insertion(1))
    }

    private mutating func open(_ extra: BSONDocument = [:]) -> BSONDocument {
        var command: BSONDocument = ["find": "items", "tailable": true]
        command.append(fieldsOf: extra)
        return ["getMore": harness.run(command).value(at: ["cursor", "id"]) ?? .null, "collection": "items"]
    }

    private mutating func park(_ getMore: BSONDocument) throws -> OperationID {
        let operation: OperationID? = if case .waiting(let id) = harness.begin(getMore) { id } else { nil }
        return try #require(operation)
    }

    private func batch(_ reply: BSONDocument?) -> BSONValue? { reply?.value(at: ["cursor", "nextBatch"]) }

    @Test mutating func aCursorReturnsLaterDocumentsUntilItsPositionIsOverwritten() {
        let getMore = open()
        var reply = harness.run(getMore)
        #expect(batch(reply) == [])
        harness.run(harness.insertion(2))
        reply = harness.run(getMore)
        #expect(batch(reply) == [["_id": 2]])
        for id in 3...5 { harness.run(harness.insertion(id)) }
        #expect(harness.run(getMore)["codeName"] == "CappedPositionLost")
        #expect(harness.run(getMore)["codeName"] == "CursorNotFound")
    }

    @Test mutating func onlyAMatchingWriteEndsTheWait() throws {
        let getMore = open(["awaitData": true, "filter": ["_id": 3]])
        let operation = try park(getMore)
        harness.run(harness.insertion(2))
        #expect(!harness.cluster.operations.hasAnswered(operation))
        #expect(harness.run(getMore)["codeName"] == "CursorInUse")
        _ = harness.begin(harness.insertion(3))
        let reply = harness.cluster.poll(operation)?.reply
        #expect(batch(reply) == [["_id": 3]])
    }

    @Test mutating func maxTimeMSEndsTheWaitWithAnEmptyBatchEvenBeyondTheIdleTimeout() throws {
        let getMore = open(["awaitData": true])
        let operation = try park(getMore.setting("maxTimeMS", 900_000))
        harness.wait(.seconds(899))
        #expect(!harness.cluster.operations.hasAnswered(operation))
        harness.wait(.seconds(1))
        let reply = harness.cluster.poll(operation)?.reply
        #expect(batch(reply) == [])
    }

    @Test mutating func killCursorsAndDropEndTheWait() throws {
        let getMore = open(["awaitData": true])
        let (killed, dropped) = (try park(getMore), try park(open(["awaitData": true])))
        harness.run(["killCursors": "items", "cursors": [getMore["getMore"] ?? .null]])
        #expect(harness.cluster.poll(killed)?.reply["codeName"] == "CursorKilled")
        harness.run(["drop": "items"])
        #expect(harness.cluster.poll(dropped)?.reply["codeName"] == "QueryPlanKilled")
    }

    @Test mutating func theOplogCanBeTailed() {
        let node = NodeAddress.member(harness.shard, 1)
        let first = harness.run(["find": "oplog.rs", "tailable": true, "projection": ["o": 1]], in: "local", on: node)
        harness.run(harness.insertion(2))
        let getMore: BSONDocument = ["getMore": first.value(at: ["cursor", "id"]) ?? .null, "collection": "oplog.rs"]
        let reply = harness.run(getMore, in: "local", on: node)
        #expect(batch(reply) == [["o": ["_id": 2]]])
    }
}
