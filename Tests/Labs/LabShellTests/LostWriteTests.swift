import CloudPlatform
import LabSandbox
import Testing

@Suite struct LostWriteTests {
    private func oneSet(shards: Int = 1) -> Bench {
        var bench = Bench(database: "shop")
        bench.sandbox = Sandbox(SandboxConfiguration(shards: shards), seed: 3)
        return bench
    }

    private func cutOffPrimary(writeConcern: String, in bench: inout Bench) -> String {
        _ = bench.run(
            """
            regions.probe({ name: 'app', from: 'eu-west-2', collection: 'shop.orders', inserts: 5, duration: '1m',
              writeConcern: { w: \(writeConcern) } })
            wait('10s')
            faults.partition(['shard-01-a'], ['shard-01-b', 'shard-01-c'], '30s')
            """)
        return bench.run("wait('90s')")
    }

    @Test func waitReportsTheAcknowledgedWritesOfARollback() throws {
        var bench = oneSet()
        let summary = cutOffPrimary(writeConcern: "1", in: &bench)
        let lost = try #require(Int(bench.run("regions.figures('app').lostWrites")))
        #expect(lost > 20)
        #expect(summary.contains("shard-01-a rolled back \(lost) acknowledged writes"))
        #expect(bench.run("regions.figures('app').answered - db.orders.countDocuments()") == "\(lost)")
        #expect(!bench.run("wait('10s')").contains("rolled back"))
    }

    @Test func majorityWritesAreRolledBackBeforeTheyAreAcknowledged() {
        var bench = oneSet()
        #expect(cutOffPrimary(writeConcern: "'majority'", in: &bench).contains(" unacknowledged writes"))
        #expect(bench.run("regions.figures('app').lostWrites") == "0")
    }

    @Test func eachInsertOfAProbeIsOneDocument() {
        var bench = oneSet()
        let options = "name: 'app', from: 'eu-west-2', collection: 'shop.orders', inserts: 5, duration: '20s'"
        #expect(bench.run("regions.probe({ \(options), reads: 1 })").contains("inserts cannot be combined with reads"))
        _ = bench.run("regions.probe({ \(options) }); wait('30s')")
        #expect(bench.run("[db.orders.countDocuments(), regions.figures('app').answered]") == "[ 100, 100 ]")
    }

    @Test func waitReportsTheLostWritesOfADatabase() throws {
        var bench = oneSet()
        _ = bench.run("databases.create({ name: 'pay', engine: 'postgres', delay: '25ms' })")
        _ = bench.run("databases.load('pay', { writes: 200 }); wait('30s'); databases.kill('pay', 'pay-1')")
        let summary = bench.run("wait('2m')")
        let lost = try #require(Int(bench.run("databases.status('pay').lost")))
        #expect(summary.contains("pay lost \(lost) acknowledged writes"))
    }

    @Test func onlyAReplicaThatWasDownIsUpAgain() {
        var bench = oneSet()
        _ = bench.run("databases.create({ name: 'reports', engine: 'postgres' }); databases.scale('reports', 2)")
        #expect(bench.run("wait('2m')") == "2 min passed; reports-3 is ready")
        _ = bench.run("databases.kill('reports', 'reports-3', '30s')")
        #expect(bench.run("wait('2m')") == "2 min passed; reports-3 is up again")
    }

    @Test func removeAcceptsAShortHostName() {
        var bench = oneSet()
        _ = bench.run("db = connect('shard-01/shop'); rs.remove('shard-01-c')")
        #expect(bench.run("rs.conf().members.length") == "2")
        #expect(bench.run("rs.remove('shard-01')").contains("Couldn't find shard-01 in"))
    }

    @Test func aLargerDiskEndsAFullDisk() {
        var bench = oneSet(shards: 0)
        _ = bench.run(
            """
            atlas.createProject({ name: 'p' })
            atlas.createCluster({
              project: 'p', name: 'c', clusterType: 'REPLICASET', instanceSize: 'M20', region: 'EU_WEST_2' })
            wait('11m')
            faults.fullDisk('shard-01-a')
            atlas.updateCluster('p', 'c', { diskSizeGB: 20 })
            """)
        #expect(bench.run("faults.list().length") == "1")
        _ = bench.run("atlas.updateCluster('p', 'c', { diskSizeGB: 40 })")
        #expect(bench.run("faults.list().length") == "0")
    }
}
