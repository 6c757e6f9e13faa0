import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// Rules that depend on a command's name also apply to its aliases.
@Suite struct CommandAliasTests {
    private static let spellings = CommandTable.all.flatMap { definition in
        definition.aliases.map { [definition.name, $0] }
    }

    @Test(arguments: spellings) func everySpellingIsOneCommand(_ names: [String]) {
        for name in names {
            let request = CommandRequest(calledAs: name, document: [:], database: "admin", node: .router(0))
            #expect(request.name == names[0])
            #expect(request.calledAs == name)
        }
    }

    /// Otherwise the transaction would commit into a collection that has changed.
    @Test(arguments: ["shardCollection", "shardcollection", "movePrimary", "moveprimary"])
    func waitsForAnOpenTransaction(_ name: String) {
        var bank = TransactionHarness()
        bank.plain(["insert": "b", "documents": [["_id": 1]]])
        bank.send(["insert": "b", "documents": [["_id": 2]]], starts: true)
        let isMove = name.lowercased() == "moveprimary"
        let command = BSONDocument([
            (name, isMove ? "bank" : "bank.b"), isMove ? ("to", "shard-02") : ("key", ["_id": 1]),
        ])
        #expect(bank.begin(command) != nil)
        #expect(bank.harness.cluster.catalog.collections[Namespace("bank", "b")] == nil)
        #expect(bank.commit()["ok"]?.double == 1)
    }

    @Test(arguments: ["dropIndexes", "deleteIndexes"]) func dropsNoIndexUnderATransaction(_ name: String) {
        var bank = TransactionHarness()
        bank.send(TransactionHarness.add(1, to: 1), starts: true)
        let command = BSONDocument([(name, "accounts"), ("index", "*")])
        #expect(bank.begin(command, in: "bank") != nil)
    }

    @Test(arguments: ["listShards", "listshards", "buildInfo", "buildinfo", "isMaster", "ismaster"])
    func refusesAWriteConcern(_ name: String) {
        var harness = AdminHarness()
        let reply = harness.run(BSONDocument([(name, 1), ("writeConcern", ["w": 1])]))
        #expect(reply["errmsg"]?.string == "Command does not support writeConcern")
    }

    @Test func endsAtTheDefaultTimeLimit() {
        var guarded = Guarded()
        _ = guarded.add("root", roles: ["root"])
        guarded.logIn("root")
        _ = guarded.run(["insert": "orders", "documents": [["a": 1]]], in: "shop")
        _ = guarded.add("reader", roles: ["read"], in: "shop")
        #expect(guarded.run(["setClusterParameter": ["defaultMaxTimeMS": ["readOperations": 1]]])["ok"] == 1.0)
        guarded.logIn("reader", in: "shop", as: 2)
        for name in ["dbStats", "dbstats", "collStats", "collstats"] {
            #expect(guarded.run(BSONDocument([(name, "orders")]), in: "shop", as: 2)["code"]?.int64 == 50, "\(name)")
        }
    }

    @Test(arguments: ["addShard", "addshard"]) func theFirstShardNeedsNoLogin(_ name: String) {
        var guarded = Guarded()
        #expect(guarded.run(BSONDocument([(name, "shard-02")]))["ok"]?.double == 1)
    }

    /// `hello` and `isMaster` return the same information under different field names.
    @Test func isMasterRepliesWithTheLegacyField() {
        var harness = AdminHarness()
        #expect(harness.run(["hello": 1])["isWritablePrimary"] == true)
        for name in ["isMaster", "ismaster"] {
            #expect(harness.run(BSONDocument([(name, 1)]))["ismaster"] == true)
        }
    }
}
