import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// What drivers, mongostat, mongosh and Compass ask about a cluster.
@Suite struct DiagnosticsTests {
    private var bank = TransactionHarness()

    private mutating func counters(on node: NodeAddress? = nil) -> [Int64] {
        let status = bank.harness.run(["serverStatus": 1], on: node)
        return ["insert", "query", "update", "delete"].map { status.value(at: ["opcounters", $0])?.int64 ?? -1 }
    }

    private mutating func indexUses() -> [String] {
        let reply = bank.plain(["aggregate": "accounts", "pipeline": [["$indexStats": [:]]], "cursor": [:]])
        return (reply.value(at: ["cursor", "firstBatch"])?.array ?? []).compactMap(\.document).map { index in
            let count = index.value(at: ["accesses", "ops"])?.int64 ?? -1
            return "\(index["shard"]?.string ?? "") \(index["name"]?.string ?? "") \(count)"
        }
    }

    @Test mutating func countsStatementsOnTheRouterAndOnTheShardsThatRunThem() {
        bank.plain(["insert": "accounts", "documents": [["key": 2], ["key": 3], ["key": 102]]])
        bank.plain(["find": "accounts", "filter": ["key": 2]])
        bank.plain(["find": "accounts"])
        bank.plain(["update": "accounts", "updates": [["q": ["key": 102], "u": ["$set": ["v": 1]]]]])
        bank.plain(["delete": "accounts", "deletes": [["q": ["key": 2], "limit": 1], ["q": ["key": 3], "limit": 1]]])
        #expect(counters() == [5, 2, 1, 2])
        #expect(counters(on: .primary(ShardID(0))) == [3, 2, 0, 2])
        #expect(counters(on: .primary(ShardID(1))) == [2, 1, 1, 0])
        bank.harness.cluster.kill(0, in: .shard(ShardID(0)))
        bank.harness.cluster.restart(0, in: .shard(ShardID(0)))
        bank.harness.wait(seconds: 60)
        #expect(counters(on: .member(ShardID(0), 0)) == [0, 0, 0, 0])
    }

    @Test mutating func onlyMembersDescribeTheirReplicaSet() {
        let status = bank.harness.run(["serverStatus": 1], on: .member(ShardID(1), 1))
        #expect(status.value(at: ["repl", "setName"]) == "shard-02")
        #expect(status.value(at: ["repl", "secondary"]) == true)
        #expect(status.value(at: ["repl", "ok"]) == nil)
        #expect(bank.harness.run(["serverStatus": 1])["repl"] == nil)
    }

    @Test mutating func countsTheUsesOfIndexesUntilTheyAreDropped() {
        let create: BSONDocument = ["createIndexes": "accounts", "indexes": [["key": ["v": 1], "name": "v"]]]
        bank.plain(create)
        bank.plain(["find": "accounts", "filter": ["key": 1]])
        bank.plain(["find": "accounts", "filter": ["v": ["$gt": 5]]])
        bank.plain(["count": "accounts", "query": ["v": 100]])
        bank.plain(["find": "accounts", "filter": ["other": 1]])
        bank.plain(["update": "accounts", "updates": [["q": ["_id": 101, "key": 101], "u": ["$inc": ["v": 1]]]]])
        #expect(
            indexUses() == [
                "shard-01 _id_ 0", "shard-01 key_1 1", "shard-01 v 2", "shard-02 _id_ 1", "shard-02 key_1 0",
                "shard-02 v 2",
            ])
        bank.plain(["dropIndexes": "accounts", "index": "v"])
        bank.plain(create)
        #expect(indexUses().contains("shard-01 v 0"))
    }

    @Test mutating func describesHowAProcessWasStarted() {
        let router = bank.harness.run(["getCmdLineOpts": 1])
        #expect(router["argv"]?.array?.first == "mongos")
        #expect(router.value(at: ["parsed", "security"]) == nil)
        let member = bank.harness.run(["getCmdLineOpts": 1], on: .primary(ShardID(1)))
        #expect(member.value(at: ["parsed", "replication", "replSet"]) == "shard-02")
        #expect(member.value(at: ["parsed", "sharding", "clusterRole"]) == "shardsvr")
        #expect(member.value(at: ["parsed", "net", "port"]) == 27018)
        #expect(bank.harness.run(["getParameter": "*"])["enableTestCommands"] == true)
    }

    @Test mutating func warnsAtStartupInTheFormatThatMongoshParses() throws {
        let line = try #require(bank.harness.run(["getLog": "startupWarnings"])["log"]?.array?.first?.string)
        let warning = try ExtendedJSON.parse(line).document
        #expect(warning?["msg"]?.string?.hasPrefix("Access control is not enabled") == true)
        #expect(bank.harness.run(["getLog": "other"])["code"] == 96)
    }
}
