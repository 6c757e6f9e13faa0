import CloudPlatform
import LabSandbox
import LabShell
import Testing

@Suite struct ProfilerTests {
    /// Two shards with 1,000 documents each.
    private static let prepared: Bench = {
        var bench = Bench()
        _ = bench.run(
            """
            sh.enableSharding('test', 'shard-01'); sh.shardCollection('test.c', { _id: 1 })
            sh.splitAt('test.c', { _id: 1000 }); sh.moveChunk('test.c', { _id: 1000 }, 'shard-02')
            db.c.insertMany(Array.from({ length: 2000 }, (_, i) => ({ _id: i, a: i % 50, b: i })))
            db.c.createIndex({ a: 1 })
            const shard = connect('shard-01/test')
            const secondary = connect(shard.hello().hosts[1] + '/test')
            const log = node => node.adminCommand({ getLog: 'global' })
            const slow = node => log(node).log.map(line => JSON.parse(line))
              .filter(line => line.msg == 'Slow query').map(line => line.attr)
            const entries = node => node.system.profile.find({ ns: 'test.c' }).toArray()
            const start = rate => load.start({ name: 'shop', namespace: 'test.c', clients: 1000, queries: [
              { name: 'Culprit', rate, filter: { b: '$$doc.b' } },
              { name: 'Innocent', rate: rate / 4, filter: { a: '$$doc.a' }, sort: { b: 1 }, limit: 3 }] })
            """)
        return bench
    }()

    private func run(_ input: String) -> String {
        var bench = Self.prepared
        return bench.run(input)
    }

    @Test func theRouterLogsQueriesThatOnlyWaited() {
        var bench = Self.prepared
        _ = bench.run("start(8000); wait('3m'); const lines = slow(db); const routed = lines.at(-1)")
        #expect(bench.run("lines.length") == "1024")
        #expect(bench.run("log(db).totalLinesWritten > 1700") == "true")
        #expect(bench.run("Math.round(lines.filter(line => line.command.comment == 'Innocent').length / 102.4)") == "2")
        #expect(bench.run("[routed.nShards, routed.planSummary, routed.appName].join()") == "2,,shop")
        #expect(bench.run("Math.abs(routed.durationMillis / load.queries()[0].p95Ms - 1) < 0.1") == "true")
        #expect(bench.run("db.c.findOne({ _id: 7 }); slow(db).some(line => line.command.filter._id == 7)") == "true")
        #expect(bench.run("shard.c.findOne({ _id: 7 }); slow(shard).length") == "0")
    }

    @Test func aShardLogsByWorkingTime() {
        var bench = Self.prepared
        _ = bench.run(
            """
            db.c.insertMany(Array.from({ length: 500 }, (_, i) => ({ _id: -1 - i, a: i % 50, b: -1 - i })))
            shard.setProfilingLevel(1, 1); start(8000); wait('9s'); const last = slow(shard).at(-1)
            """)
        #expect(bench.run("[...new Set(slow(shard).map(line => line.command.comment))].join()") == "Culprit")
        #expect(bench.run("shard.system.profile.distinct('command.comment').join()") == "Culprit")
        #expect(bench.run("[last.workingMillis, last.durationMillis > 100, last.docsExamined].join()") == "1,true,1500")
    }

    private static func join(on field: String) -> String {
        """
        shard.setProfilingLevel(2)
        db.c.aggregate([{ $match: { _id: { $lt: 300 } } },
          { $lookup: { from: 'c', localField: 'a', foreignField: '\(field)', as: 'r' } }, { $count: 'n' }]).toArray()
        const entry = entries(shard)[0], uses = db.c.aggregate([{ $indexStats: {} }]).toArray().find(i => i.name == 'a_1');
        [entry.docsExamined, entry.millis > 100, Number(uses.accesses.ops)].join()
        """
    }

    @Test(arguments: [("b", "600300,true,0"), ("a", "12300,false,300"), ("_id", "600,false,0")])
    func aJoinCountsItsQueries(field: String, expected: String) { #expect(run(Self.join(on: field)) == expected) }

    @Test func entriesOfALoadAgreeWithExplain() {
        let input = """
            shard.setProfilingLevel(2); start(100); wait('3s')
            entries(shard).map(entry => {
              const plan = db.runCommand({ explain: entry.command }).executionStats.executionStages.shards[0]
              return entry.keysExamined == plan.totalKeysExamined && entry.docsExamined == plan.totalDocsExamined
                && entry.nreturned == plan.nReturned
            }).slice(0, 20).filter(agrees => agrees).length
            """
        #expect(run(input) == "20")
    }

    @Test(arguments: [
        ("start(100); wait('20s'); slow(shard).length + slow(db).length", "0"),
        ("shard.setProfilingLevel(2); start(100); wait('3m'); entries(shard).length", "1024"),
        (
            "shard.setProfilingLevel(1, { slowms: 0, sampleRate: 0 }); start(8000); wait('9s'); entries(shard).length",
            "0"
        ),
        (
            """
            shard.setProfilingLevel(1, { slowms: 0, sampleRate: 0.5 })
            for (let i = 0; i < 200; i++) db.c.findOne({ _id: i })
            Math.round(entries(shard).length / 50)
            """, "2"
        ),
        (
            """
            shard.setProfilingLevel(1, 5); db.c.findOne(); db.c.updateMany({}, { $set: { x: 1 } })
            entries(shard).map(entry => entry.nModified)
            """, "[ 1000 ]"
        ),
        (
            """
            shard.setProfilingLevel(2); secondary.setProfilingLevel(2); secondary.c.findOne(); db.c.findOne({ _id: 1500 })
            entries(shard).length + ',' + entries(secondary).length
            """, "0,1"
        ),
        (
            """
            secondary.setProfilingLevel(2, 0); secondary.c.findOne(); const host = secondary.hello().me
            faults.kill(host); faults.restart(host); wait('30s');
            [secondary.getProfilingStatus().was, slow(secondary).length, entries(secondary).length].join()
            """, "0,0,1"
        ),
        (
            """
            shard.setProfilingLevel(2); try { db.c.find({ b: -1 }).maxTimeMS(1).toArray() } catch {}
            entries(shard)[0].errName
            """, "MaxTimeMSExpired"
        ),
        ("db.setProfilingLevel(0, 0); db.c.findOne({ a: 'x'.repeat(1e5) }); log(db).log.at(-1).length < 11000", "true"),
        (#"db.setProfilingLevel(0, 0); db.c.findOne({ a: '"}\n<b>' }); slow(db)[0].command.filter.a"#, "\"}\n<b>"),
        (
            """
            shard.setProfilingLevel(2); shard.c.find({ b: { $lt: 150 } }).comment('mine').toArray()
            const more = entries(shard)[1];
            [more.originatingCommand.find, more.command.comment, more.planSummary, more.docsExamined > 890].join()
            """, "c,mine,COLLSCAN,true"
        ),
        ("db.setProfilingLevel(0, 0); db.createUser({ user: 'u', pwd: 'secret', roles: [] }); slow(db).length", "0"),
    ])
    func recordsWhatTheSettingsSelect(input: String, expected: String) { #expect(run(input) == expected) }

    @Test(arguments: [
        ("db.setProfilingLevel(1)", "not permitted on mongoS"),
        ("shard.setProfilingLevel(3)", "3 is not a profiling level"),
        ("shard.setProfilingLevel(1, { filter: {} })", "profile with filter is not available"),
        ("shard.setProfilingLevel(1, { slowMs: 1 })", "'profile.slowMs' is an unknown field"),
        ("shard.system.profile.find().tailable().toArray()", "tailable cursor on system.profile"),
        ("shard.createCollection('system.profile')", "resizing system.profile is not available"),
        ("for (let i = 0; i < 101; i++) shard.getSiblingDB('d' + i).setProfilingLevel(1)", "more than 100 databases"),
    ])
    func refusesByName(input: String, message: String) { #expect(run(input).contains(message)) }

    @Test func showProfileHasTheNewestEntries() {
        var bench = Self.prepared
        #expect(bench.run("show profile").contains("db.setProfilingLevel(2)"))
        _ = bench.run("db = shard; db.setProfilingLevel(2); for (let b = 1; b < 7; b++) db.c.find({ b }).toArray()")
        let shown = bench.run("show profile")
        #expect(shown.contains("{ b: 6 }"))
        #expect(!shown.contains("{ b: 1 }"))
    }

    @Test func profilingChangesNoResult() {
        let work = """
            start(8000); wait('5s')
            db.c.updateMany({ $expr: { $lt: [{ $rand: {} }, 0.1] } }, [{ $set: { x: { $rand: {} } } }])
            JSON.stringify([db.c.find({ a: 1 }).toArray(), db.c.aggregate([{ $indexStats: {} }]).toArray(),
              load.queries(), db.runCommand({ find: 'c', batchSize: 1 }), new Date()])
            """
        let profiled = run("shard.setProfilingLevel(2, { slowms: 0, sampleRate: 0.5 }); " + work)
        #expect(profiled.contains("Culprit"))
        #expect(profiled == run("shard.setProfilingLevel(0, { sampleRate: 0 }); " + work))
    }

}
