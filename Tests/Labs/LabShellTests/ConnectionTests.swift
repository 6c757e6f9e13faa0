import CloudPlatform
import LabSandbox
import ShardCluster
import Testing

/// Connection strings that name replica sets, and the settings of a connection.
@Suite struct ConnectionTests {
    @Test(arguments: [
        "mongodb://shard-01-a:27018,shard-01-b:27018/test?replicaSet=shard-01",
        "mongodb://shard-01-b:27018/test?replicaSet=shard-01",
        "mongodb://nowhere:1,shard-01-c:27018",
        "shard-01/shard-01-a.shardlab.test:27018",
    ])
    func findsThePrimaryFromAnySeed(address: String) {
        var bench = Bench()
        #expect(bench.run("db = connect('\(address)')") == "test")
        #expect(bench.run("db.c.insertOne({}).acknowledged") == "true")
        #expect(bench.run("Mongo('\(address)').getDB('admin').hello().isWritablePrimary") == "true")
        _ = bench.run("faults.kill('shard-01-a'); sleep(20000)")
        #expect(bench.run("db.c.insertOne({}); db.c.countDocuments()") == "2")
    }

    @Test func refusesAnotherSetAndKeepsDirectConnections() {
        var bench = Bench()
        #expect(bench.run("connect('mongodb://shard-01-b/?replicaSet=rs0')").hasSuffix("Its set is shard-01."))
        #expect(
            bench.run("connect('mongodb://shard-01-b/?replicaSet=shard-01&directConnection=true').hello().secondary")
                == "true")
        #expect(bench.run("connect('shard-01/shop').getName()") == "shop")
    }

    @Test func aDatabaseOfAnyConnectionConvertsToItsName() {
        var bench = Bench()
        _ = bench.run("const first = db.getSiblingDB('shop'); db = connect('shard-01-a/shop')")
        #expect(bench.run("['' + db, `${db.c}`, db == 'shop']") == "[ 'shop', 'shop.c', true ]")
        #expect(bench.run("[db === db, db.c === db.c, db === first]") == "[ true, true, false ]")
    }

    @Test func aReadPreferenceBelongsToOneConnection() {
        var bench = Bench()
        _ = bench.run("sh.enableSharding('test', 'shard-01'); db.c.insertOne({})")
        _ = bench.run("const a = Mongo('shard-01'), b = Mongo('shard-01'), early = a.getDB('test').c")
        #expect(
            bench.run("a.setReadPref('secondary', [{ dc: 'none' }]); [a.getReadPrefMode(), b.getReadPrefMode()]")
                == "[ 'secondary', 'primary' ]")
        #expect(bench.run("b.getDB('test').c.countDocuments()") == "1")
        #expect(bench.run("db.c.countDocuments()") == "1")
        #expect(bench.run("early.countDocuments()").contains("mode: \"secondary\""))
        #expect(
            bench.run("db.getMongo().setReadPref('secondary', [{ dc: 'none' }]); db.c.countDocuments()").contains(
                "mode: \"secondary\""))
        #expect(bench.run("a.setReadPref('second')").hasPrefix("MongoInvalidArgumentError"))
    }

    @Test func helpersTranslateTheDriversWriteConcern() {
        var bench = Bench()
        _ = bench.run("const writeConcern = { w: 'majority', journal: true, wtimeoutMS: 500 }")
        #expect(bench.run("db.c.insertOne({}, { writeConcern }).acknowledged") == "true")
        #expect(bench.run("cluster.writes().at(-1).writeConcern") == "{ w: 'majority', j: true, wtimeout: 500 }")
        #expect(bench.run("db.runCommand({ insert: 'c', documents: [{}], writeConcern })").contains("journal"))
        #expect(bench.run("db.dropDatabase(writeConcern).ok") == "1")
    }

    @Test func concernsApplyToLaterCommands() {
        var bench = Bench()
        _ = bench.run("const m = db.getMongo(); m.setWriteConcern(0); m.setReadConcern('perhaps')")
        #expect(bench.run("db.c.insertOne({}).acknowledged") == "false")
        #expect(bench.run("db.c.findOne()").contains("perhaps"))
        _ = bench.run("m.setWriteConcern({ w: 2, wtimeoutMS: 50 })")
        #expect(bench.run("[m.getWriteConcern(), m.getReadConcern()]") == "[ { w: 2, wtimeout: 50 }, 'perhaps' ]")
    }
}
