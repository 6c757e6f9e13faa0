import Testing

@Suite("The summary of a wait names its main event") struct WaitSummaryTests {
    @Test func aWriteIsLostBetweenRegions() {
        var bench = Bench()
        _ = bench.run(
            """
            regions.store({ name: 'cart', regions: ['us-east1', 'europe-west1'], policy: 'lastWriterWins' })
            regions.put('cart', 'us-east1', 'k', 1); regions.put('cart', 'europe-west1', 'k', 2)
            """)
        let exchanged = "2 s passed; the leaders of cart exchanged writes"
        #expect(bench.run("wait('2s')") == exchanged + "; cart lost 1 acknowledged write")
        #expect(bench.run("regions.put('cart', 'us-east1', 'k', 3); wait('2s')") == exchanged)
        #expect(bench.run("wait('2s')") == "2 s passed.")
    }

    @Test func aServerStarts() {
        var bench = Bench()
        _ = bench.run(
            "traffic.service('web', { servers: 1, time: '20ms', startup: '10s' }); wait('20s'); traffic.add('web')")
        #expect(bench.run("wait('20s')") == "20 s passed; web-2 is ready")
    }

    @Test func aLoadFinishesNoBatch() {
        var bench = Bench()
        _ = bench.run("load.start({ namespace: 'test.c', batch: 100000 })")
        #expect(bench.run("wait('1ms')").hasSuffix("passed; the load is running, but no batch finished"))
    }

    @Test func aPrimaryIsReplacedAndTakesOverAgain() {
        var bench = Bench()
        _ = bench.run("db = connect('shard-01-a'); c = rs.conf(); c.members[0].priority = 2; rs.reconfig(c)")
        let summary = bench.run("faults.kill('shard-01-a', '30s'); wait('2m')")
        #expect(summary.contains(/shard-01-[bc], then shard-01-a became primary of shard-01/), "\(summary)")
    }
}
