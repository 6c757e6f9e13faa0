import LabSandbox
import LabShell
import SimKernel
import Testing

/// A second shell that runs during a long command.
@Suite struct MeanwhileTests {
    /// Reshards `test.c`, and calls `look` every 12 seconds.
    private func reshard(_ look: String, on bench: inout Bench) -> String {
        _ = bench.run(
            "sh.shardCollection('test.c', { a: 1 }); db.c.insertMany(Array.from({ length: 20 }, (_, i) => ({ a: i, b: i })))"
        )
        return bench.run(
            "meanwhile(() => sh.reshardCollection('test.c', { b: 1 }, { numInitialChunks: 2 }).ok, \(look), { every: '12s' })"
        )
    }

    @Test(arguments: [
        (
            "db.currentOp({ ns: 'test.c' }).inprog.map(op => op.recipientState ?? op.donorState).join()",
            "cloning,cloning,donating-initial-data"
        ),
        ("db.getSiblingDB('config').reshardingOperations.findOne().state", "cloning"),
    ])
    func aReshardingCanBeWatched(look: String, shown: String) {
        var bench = Bench()
        let text = reshard("() => \(look)", on: &bench)
        #expect(text.hasPrefix(shown + "\n"), "\(text)")
        #expect(bench.run("db.getSiblingDB('config').reshardingOperations.countDocuments()") == "0")
    }

    @Test func aMonitorCanAbortAResharding() {
        var bench = Bench()
        let text = reshard("() => { sh.abortReshardCollection('test.c') }", on: &bench)
        #expect(text == "MongoServerError[ReshardCollectionAborted]: aborted")
        #expect(bench.sandbox.now < .seconds(20))
        #expect(bench.run("db.getSiblingDB('config').collections.findOne({ _id: 'test.c' }).key") == "{ a: 1 }")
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
