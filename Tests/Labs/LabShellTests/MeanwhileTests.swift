import LabSandbox
import LabShell
import Testing

/// A second shell that runs during a long command.
@Suite struct MeanwhileTests {
    @Test func aReshardingIsSeenInCurrentOp() {
        var bench = Bench()
        _ = bench.run(
            "sh.shardCollection('test.c', { a: 1 }); db.c.insertMany(Array.from({ length: 900 }, (_, i) => ({ a: i, b: i })))"
        )
        let text = bench.run(
            """
            meanwhile(() => sh.reshardCollection("test.c", { b: 1 }).ok, () => db.getSiblingDB("admin").aggregate([
              { $currentOp: { allUsers: true, localOps: false } }, { $match: { "originatingCommand.reshardCollection": "test.c" } }
            ]).toArray().length > 0, { every: "1s" })
            """)
        #expect(text == "true\n1", "\(text)")
    }

    @Test func aMonitorsWritesAreDiscardedWithOneWarning() {
        var bench = Bench()
        let text = bench.run(
            "meanwhile(() => wait('3m'), () => { db.seen.insertOne({}); return db.seen.countDocuments() }); db.seen.countDocuments()"
        )
        #expect(
            text == "Warning: the second function of meanwhile runs on a copy of the cluster, "
                + "so its changes are discarded.\n1\n0")
    }

    @Test func aMonitorErrorIsReportedAtTheEnd() {
        var bench = Bench()
        #expect(
            bench.run("meanwhile(() => { wait('2m'); db.a.insertOne({}) }, () => nobody)").contains(
                "nobody is not defined"))
        #expect(bench.run("db.a.countDocuments()") == "1")
        #expect(bench.run("meanwhile(() => 5, () => 1, { each: '1s' })").contains("The only option is every."))
    }
}
