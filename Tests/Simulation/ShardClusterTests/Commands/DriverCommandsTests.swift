import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// Fields that drivers and the database tools send, and the parts of replies that they read.
@Suite struct DriverCommandsTests {
    private var bank = TransactionHarness()

    private func batch(_ reply: BSONDocument) -> [BSONValue] { reply.value(at: ["cursor", "firstBatch"])?.array ?? [] }

    private mutating func openCursor() -> BSONValue {
        bank.plain(["find": "accounts", "batchSize": 1]).value(at: ["cursor", "id"]) ?? .null
    }

    private mutating func retryable(_ command: BSONDocument) -> BSONDocument {
        bank.plain(command.setting("lsid", .document(TransactionHarness.id(9))).setting("txnNumber", .int64(1)))
    }

    private func errorCode(_ reply: BSONDocument) -> BSONValue? {
        (reply["writeErrors"]?.array?.first?.document ?? reply)["code"]
    }

    @Test mutating func acceptsTheFieldsOfMongorestore() {
        let writes: [BSONDocument] = [
            ["insert": "c", "documents": [["_id": 1]]], ["update": "c", "updates": [["q": [:], "u": ["a": 1]]]],
            ["findAndModify": "c", "update": ["a": 2]],
        ]
        for write in writes {
            #expect(bank.plain(write.setting("bypassEmptyTsReplacement", true))["ok"]?.truthy == true)
        }
        let create: BSONDocument = [
            "createIndexes": "c", "indexes": [["key": ["a": 1], "name": "a", "background": true, "safe": true]],
        ]
        #expect(bank.plain(create)["code"] == 197)
        bank.plain(create.setting("ignoreUnknownIndexOptions", true))
        #expect(
            batch(bank.plain(["listIndexes": "c"])).last == ["v": 2, "key": ["a": 1], "name": "a", "background": true])
    }

    @Test mutating func listsIndexesOfTheConfigDatabaseInBatches() {
        #expect(batch(bank.harness.run(["listIndexes": "chunks"], in: "config")).count == 5)
        let first = bank.harness.run(["listIndexes": "chunks", "cursor": ["batchSize": 2]], in: "config")
        let rest = bank.harness.run(
            ["getMore": first.value(at: ["cursor", "id"]) ?? .null, "collection": "chunks"], in: "config")
        #expect(batch(first).count == 2)
        #expect(rest.value(at: ["cursor", "nextBatch"])?.array?.count == 3)
    }

    @Test mutating func getMoreIgnoresTheReadConcernOfASnapshotSession() {
        let reply = bank.plain([
            "getMore": openCursor(), "collection": "accounts", "readConcern": ["level": "snapshot"],
        ])
        #expect(reply.value(at: ["cursor", "nextBatch"])?.array?.count == 1)
    }

    @Test mutating func manyOpenCursorsStayOpen() {
        let first = openCursor()
        for _ in 0..<300 { _ = openCursor() }
        #expect(bank.plain(["getMore": first, "collection": "accounts"])["ok"]?.truthy == true)
    }

    @Test func theLeastRecentlyUsedCursorsAreClosedAtTheMemoryLimit() {
        var table = CursorTable()
        for id: Int64 in [1, 2, 3, 1, 4] {
            table.insert(
                OpenCursor(
                    id: id, namespace: "a.b", origin: .results, pending: [], readCount: 0, isExhausted: true,
                    lastUsed: 0, ownBytes: CrudLimits.openCursorBytes / 4))
        }
        #expect(table.open.map(\.id) == [3, 1, 4])
    }

    @Test mutating func errorsHaveTheClusterTime() {
        let time = bank.harness.run(["ping": 1])["operationTime"]
        let reply = bank.plain(["find": "accounts", "filter": ["$nope": 1]])
        #expect(reply["code"] == 2)
        #expect(reply["operationTime"] == time)
        #expect(reply.value(at: ["$clusterTime", "clusterTime"]) == time)
    }

    @Test mutating func theRecoveryTokenNamesTheFirstShardThatWrote() {
        #expect(bank.send(["find": "accounts"], starts: true)["recoveryToken"] == [:])
        #expect(bank.send(TransactionHarness.add(1, to: 101))["recoveryToken"] == ["recoveryShardId": "shard-02"])
    }

    @Test mutating func aCommitOnAnotherRouterAbortsAnOpenTransaction() {
        bank.harness.cluster.routers.append(Router(host: HostNames.router(9), startedAt: 0))
        let token = bank.send(TransactionHarness.add(1, to: 101), starts: true)["recoveryToken"]
        let commit = bank.wrapped(["commitTransaction": 1, "recoveryToken": token ?? .null], session: 1)
        #expect(bank.harness.run(commit, on: .router(bank.harness.cluster.routers.count - 1))["code"] == 251)
        #expect(bank.commit()["code"] == 251)
    }

    @Test mutating func aWriteThatMeetsAMigrationFailsAsAWhole() {
        bank = TransactionHarness(shards: 3)
        bank.send(["find": "accounts", "filter": ["key": 1]], starts: true)
        bank.harness.run([
            "moveRange": "bank.accounts", "min": ["key": 100], "max": ["key": 200], "toShard": "shard-03",
        ])
        let reply = bank.send(TransactionHarness.add(1, to: 101))
        #expect(errorCode(reply) == 272)
        #expect(reply["errorLabels"] == ["TransientTransactionError"])
    }

    @Test mutating func aShardKeyChangesOnlyWithATransactionNumber() {
        let update: BSONDocument = ["update": "accounts", "updates": [["q": ["key": 1], "u": ["$set": ["key": 150]]]]]
        #expect(errorCode(bank.plain(update)) == 20)
        #expect(bank.plain(["findAndModify": "accounts", "query": ["key": 1], "update": ["key": 2]])["code"] == 20)
        let upsert: BSONValue = ["q": ["key": 7], "u": ["$set": ["key": 170]], "upsert": true]
        #expect(errorCode(bank.plain(["update": "accounts", "updates": [upsert]])) == 20)
        #expect(retryable(update)["nModified"] == 1)
        #expect(errorCode(retryable(update)) == 217, "the document moved in a transaction")
    }
}
