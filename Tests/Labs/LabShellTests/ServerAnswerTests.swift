import CloudPlatform
import LabSandbox
import LabShell
import Testing

/// Answers that follow MongoDB.
@Suite struct ServerAnswerTests {
    private func bench(hosts: [String] = []) -> Bench {
        var bench = Bench()
        let configuration =
            hosts.isEmpty ? SandboxConfiguration(routers: 2) : SandboxConfiguration(shards: 0, hosts: hosts)
        bench.sandbox = Sandbox(configuration, seed: 1)
        return bench
    }

    /// `z.c` has a document on each of two shards, and `z.plain` is on shard-01.
    private func shardedBench() -> Bench {
        var bench = bench()
        let setup = """
            const z = db.getSiblingDB("z"), one = connect("shard-01/z"), two = connect("shard-02/z")
            sh.enableSharding("z", "shard-01")
            sh.shardCollection("z.c", { k: 1 })
            sh.splitAt("z.c", { k: 1 })
            sh.moveChunk("z.c", { k: 1 }, "shard-02")
            z.c.insertMany([{ k: 0 }, { k: 1 }])
            z.plain.insertOne({})
            z.c.countDocuments()
            """
        #expect(bench.run(setup) == "2")
        return bench
    }

    @Test(arguments: [
        "z.c.find().itcount()", "z.c.find({ k: 1 }).itcount()", "z.c.countDocuments()", "z.c.distinct('k').length",
        "z.c.updateMany({}, { $set: { a: 1 } }).matchedCount", "z.c.deleteOne({ k: 1 }).deletedCount",
    ]) func aStaleRouterFindsNothingInADroppedDatabase(_ query: String) {
        var bench = shardedBench()
        #expect(bench.run("connect('router-2/z').dropDatabase(); \(query)") == "0")
    }

    @Test(arguments: [
        "two.c.drop()", "one.c.drop()", "two.dropDatabase()", "two.plain.drop()", "two.c.createIndex({ a: 1 })",
        "two.c.dropIndexes()", "two.c.renameCollection('d')", "two.createCollection('d')",
        "two.runCommand({ collMod: 'c', validator: { a: 1 } })",
        "two.adminCommand({ applyOps: [{ op: 'c', ns: 'z.$cmd', o: { drop: 'c' } }] })",
    ]) func aShardRefusesToChangeOtherShards(_ command: String) {
        var bench = shardedBench()
        #expect(bench.run(command).contains("on this shard alone"))
        #expect(bench.run("[z.c.countDocuments(), z.plain.countDocuments(), z.c.getIndexes().length]") == "[ 2, 1, 2 ]")
    }

    @Test func aShardChangesWhatOnlyItStores() {
        var bench = shardedBench()
        #expect(bench.run("one.plain.createIndex({ a: 1 }); z.plain.getIndexes().length") == "2")
        #expect(bench.run("one.plain.drop(); two.c.deleteMany({}); z.c.countDocuments()") == "1")
    }

    @Test func clientsDoNotDiscoverADelayedMember() {
        var bench = bench()
        let script = """
            sh.enableSharding("test", "shard-01")
            const c = db.c
            db = connect("shard-01-a/admin")
            const conf = rs.conf()
            Object.assign(conf.members[2], { priority: 0, secondaryDelaySecs: 60 })
            rs.reconfig(conf)
            c.insertOne({})
            wait("5s")
            const counts = Array(20).fill(0).map(() => c.find().readPref("secondary").itcount());
            [db.hello().passives?.length ?? 0, Math.min(...counts)]
            """
        #expect(bench.run(script) == "[ 0, 1 ]")
    }

    @Test func addShardIgnoresFurtherArguments() {
        var bench = bench()
        _ = bench.run("sh.addShard('x', 'y', 'z')")
        #expect(bench.run("sh.listShards().length") == "3")
    }

    @Test func aBadlyIndentedConfigurationDoesNotStart() {
        var bench = bench(hosts: ["a"])
        _ = bench.run(#"servers.write("a", "/m.conf", "net:\n    port: 27018\n  bindIp: 127.0.0.1\n")"#)
        _ = bench.run("servers.start('a', 'mongod -f /m.conf')")
        #expect(bench.run("servers.list().length") == "0")
    }

    @Test func discardedErrorsDoNotShow() {
        var bench = bench(hosts: ["a"])
        #expect(!bench.run("cat missing 2>/dev/null").contains("No such file"))
    }
}
