import BSON
import SimKernel
import Testing

@testable import ShardCluster

@Suite("Transactions while a member is down or collections change")
struct TransactionFaultTests {
    private static let index: BSONDocument = [
        "createIndexes": "accounts", "indexes": [["key": ["v": 1], "name": "v_1"]],
    ]
    private var bank = TransactionHarness()

    @Test(arguments: ["shard-01", "shard-02"])
    mutating func aCommitNeedsOnlyTheMajorityAndLeavesNoLocks(shard: String) {
        let set = SetRef.shard(bank.shard(shard))
        bank.harness.cluster.kill(2, in: set)
        bank.harness.cluster.advance(to: bank.harness.cluster.now + .minutes(1))
        for _ in 0..<8 {
            let start = bank.harness.cluster.now
            #expect(bank.send(TransactionHarness.add(1, to: 1), starts: true)["n"] == 1)
            #expect(bank.send(TransactionHarness.add(1, to: 101))["n"] == 1)
            #expect(bank.commit()["ok"]?.double == 1)
            #expect(bank.harness.cluster.now - start < .milliseconds(50))
        }
        #expect(bank.value(101) == 108)
    }

    @Test(
        arguments: [
            index, ["drop": "accounts"], ["collMod": "accounts", "validator": ["v": ["$gt": 0]]],
        ] as [BSONDocument])
    mutating func aWriteConflictsWithAnEarlierChange(change: BSONDocument) {
        bank.send(["find": "other"], starts: true)
        #expect(bank.plain(change)["ok"]?.double == 1)
        let reply = bank.send(["insert": "accounts", "documents": [["_id": 2, "key": 2, "v": 1]]])
        #expect(reply["code"]?.int64 == 112, "\(reply)")
        #expect(TransactionHarness.labels(reply) == ["TransientTransactionError"])
        #expect(
            bank.send(["insert": "accounts", "documents": [["_id": 2, "key": 2, "v": 1]]], starts: true)["n"] == 1)
    }

    @Test mutating func aWriteConflictsWithANewCollection() {
        bank.send(["find": "other"], starts: true)
        bank.plain(Self.index.setting("createIndexes", "new"))
        let reply = bank.send(["insert": "new", "documents": [["_id": 1]]])
        #expect(reply["code"]?.int64 == 246, "\(reply)")
    }

    @Test mutating func documentsOutsideASparseUniqueIndexDoNotConflict() {
        let index: BSONValue = ["key": ["email": 1], "name": "email_1", "unique": true, "sparse": true]
        #expect(bank.plain(["createIndexes": "people", "indexes": [index]])["ok"]?.double == 1)
        #expect(bank.send(["insert": "people", "documents": [["_id": 1]]], starts: true)["n"] == 1)
        #expect(bank.send(["insert": "people", "documents": [["_id": 2]]], session: 2, starts: true)["n"] == 1)
    }

    @Test mutating func aSpecialIndexCannotBecomeUnique() {
        let index: BSONValue = ["key": ["place": "2dsphere"], "name": "place"]
        #expect(bank.plain(["createIndexes": "people", "indexes": [index]])["ok"]?.double == 1)
        #expect(bank.plain(["collMod": "people", "index": ["name": "place", "prepareUnique": true]])["code"] == 115)
    }

    @Test mutating func aSecondWriterDoesNotPassAWaitingChange() {
        bank.send(TransactionHarness.add(1, to: 1), starts: true)
        let waiting = bank.begin(Self.index, in: "bank")
        #expect(waiting != nil)
        let reply = bank.send(TransactionHarness.add(1, to: 101), session: 2, starts: true)
        #expect(reply["code"]?.int64 == 24, "\(reply)")
        #expect(TransactionHarness.labels(reply) == ["TransientTransactionError"])
        #expect(bank.send(TransactionHarness.add(1, to: 101))["n"] == 1)
        #expect(bank.commit()["ok"]?.double == 1)
    }
}
