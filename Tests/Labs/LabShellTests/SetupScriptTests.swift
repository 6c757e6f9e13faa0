import BSON
import CloudPlatform
import LabSandbox
import ShardCluster
import Testing

/// Lines that are common in setup scripts and handouts.
@Suite struct SetupScriptTests {
    @Test func serverOptions() throws {
        var bench = Bench()
        bench.sandbox = Sandbox(try SandboxConfiguration(parameters: ["hosts": ["a", "b", "c"]]), seed: 1)
        _ = bench.run(
            #"servers.write("a", "/m.conf", "storage:\n  wiredTiger:\n    engineConfig:\n      cacheSizeGB: 0.5")"#)
        _ = bench.run(
            #"servers.start("a", "mongod -f /m.conf"); servers.start("b", "mongod --noauth \\\n  --port 27020")"#)
        #expect(bench.run("servers.list().map(p => p.port)") == "[ 27017, 27020 ]")
        #expect(bench.run(#"servers.start("c", "mongod --noauth --auth")"#).contains("auth is not allowed when noauth"))
        #expect(bench.run("connect('a').shutdownServer(); servers.list()[0].state == 'stopped'") == "true")
    }

    @Test func aSetWithoutShardingIsFoundFromItsSeeds() throws {
        var bench = Bench()
        bench.sandbox = Sandbox(try SandboxConfiguration(parameters: ["hosts": ["a", "b", "c"]]), seed: 1)
        _ = bench.run(
            "for (const h of 'abc') servers.start(h, 'mongod --replSet rs --bind_ip_all'); db = connect('a:27017')")
        _ = bench.run(
            "rs.initiate({ _id: 'rs', members: ['a', 'b', 'c'].map((h, _id) => ({ _id, host: h + ':27017' })) })")
        _ = bench.run("sleep(20000); db = connect('mongodb://a:27017,b:27017/?replicaSet=rs'); db.c.insertOne({})")
        #expect(bench.run("servers.stop('a:27017'); sleep(20000); db.c.insertOne({}); db.c.countDocuments()") == "2")
    }

    @Test func methodsOfMongosh() {
        var bench = Bench()
        #expect(bench.run("if (true) { load('x.js') }").contains("must be on a line of its own"))
        _ = bench.run("sh.shardCollection('test.c', { k: 1 }); sh.addShardTag('shard-01', 'EU')")
        _ = bench.run("sh.addTagRange('test.c', { k: 0 }, { k: 9 }, 'EU')")
        #expect(
            bench.run(
                "sh.removeTagRange('test.c', { k: 0 }, { k: 9 }, 'EU').ok + sh.removeShardTag('shard-01', 'EU').ok")
                == "2")
        #expect(bench.run("connect('shard-01-a').printReplicationInfo()").hasPrefix("actual oplog size"))
        #expect(bench.run("connect('shard-01-a').printSecondaryReplicationInfo()").hasPrefix("source: shard-01-b"))
    }

    @Test(arguments: [("Ordered", "[ { _id: 1 } ]"), ("Unordered", "[ { _id: 1, n: 1 }, { _id: 3, n: 1 } ]")])
    func bulkBuilders(kind: String, documents: String) {
        var bench = Bench()
        _ = bench.run(
            "const bulk = db.c.initialize\(kind)BulkOp(); bulk.insert({ _id: 1 }).insert({ _id: 1 }).insert({ _id: 2 })"
        )
        _ = bench.run(
            "bulk.find({ _id: 3 }).upsert().updateOne({ $set: { n: 0 } }); bulk.find({}).update({ $inc: { n: 1 } })")
        #expect(bench.run("bulk.find({ _id: 2 }).deleteOne(); db.c.countDocuments()") == "0")
        #expect(bench.run("bulk.execute()").hasPrefix("MongoBulkWriteError"))
        #expect(bench.run("db.c.find().toArray()") == documents)
        #expect(bench.run("bulk.execute()").contains("already been executed"))
    }

    @Test func kubernetesNames() {
        func status(_ options: String) -> String {
            var bench = Bench()
            return bench.run(
                "nodes.add('n1'); nodes.add('n2'); scaler.create('s', { target: 'nodes', policy: 'HPA', \(options) })")
        }
        let ours =
            "min: 2, max: 7, behavior: { scaleDown: { stabilizationWindow: '1m', policies: [{ type: 'Pods', value: 1, period: '30s' }] } }"
        let theirs =
            "minReplicas: 2, maxReplicas: 7, behavior: { scaleDown: { stabilizationWindowSeconds: 60, policies: [{ type: 'Pods', value: 1, periodSeconds: 30 }] } }"
        #expect(status(ours).contains("max: 7"))
        #expect(status(theirs) == status(ours))
        #expect(status("min: 1, minReplicas: 2").contains("are the same option"))
    }

    @Test func aPoolWithoutALimit() {
        var bench = Bench()
        #expect(bench.run("pools.create('p', { uri: 'mongodb://router-1/?maxPoolSize=0' }).maxPoolSize") == "1000")
        #expect(
            bench.run("pools.create('q', { maxPoolSize: 0, instances: 50, replicaSet: 'shard-01' }).maxPoolSize")
                == "133")
    }

    @Test func slowReadsTakeTheirTimeWithoutADatabase() {
        var bench = Bench()
        _ = bench.run(
            "pools.create('p'); pools.run({ name: 'r', pool: 'p', clients: 5, thinkTime: '1s', slow: { share: 1, takes: '5s' } })"
        )
        #expect(bench.run("wait('1m'); pools.figures('r').p50Ms >= 5000") == "true")
    }
}
