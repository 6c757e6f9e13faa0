import BSON
import CloudPlatform
import LabSandbox
import ShellSyntax
import Testing

@testable import LabShell

@Suite struct ConsistentReportTests {
    private func last(_ inputs: String...) -> String {
        var bench = Bench()
        return inputs.map { bench.run($0) }.last ?? ""
    }

    @Test func failCommandAppliesToAWriteThatWaits() {
        let input = """
            db.c.insertOne({}); faults.kill('shard-01-c')
            db.adminCommand({ configureFailPoint: 'failCommand', mode: { times: 1 }, data: {
              failCommands: ['insert'], writeConcernError: { code: 100 }, blockConnection: true, blockTimeMS: 500 } })
            const start = Date.now();
            [db.runCommand({ insert: 'c', documents: [{}] }).writeConcernError?.code, Date.now() - start >= 500].join()
            """
        #expect(last(input) == "100,true")
    }

    @Test(arguments: ["shard-01", "config"], ["rs.stepDown()", "faults.kill(rs.hello().primary)"])
    func aSetsAddressWaitsForTheElection(address: String, cause: String) {
        let input = "db = connect('\(address)/admin'); \(cause); rs.conf(); rs.status().myState"
        #expect(last(input) == "1")
    }

    @Test func aSetWithoutAMajorityTimesOut() {
        let output = last("faults.kill('shard-01-b'); faults.kill('shard-01-a'); db = connect('shard-01'); rs.status()")
        #expect(output.contains("FailedToSatisfyReadPreference"))
    }

    @Test func aMemberThatIsAddedAgainSyncsWithoutAWrite() {
        let input = """
            db = connect('shard-01/test'); db.y.insertOne({}); wait('5s')
            const host = rs.conf().members[2].host
            rs.remove(host); wait('5s'); rs.add(host); wait('5m')
            rs.status().members.find(member => member.name == host).stateStr
            """
        #expect(last(input) == "SECONDARY")
    }

    @Test func aFullDiskFailsBatches() {
        let input = """
            sh.enableSharding('test', 'shard-01'); db.y.insertOne({}); faults.fullDisk('shard-01-a')
            load.start({ namespace: 'test.y', batch: 10, batches: 2 }); wait('20s');
            [db.y.countDocuments(), load.errors()[0]?.code, db.stats().fsUsedSize == db.stats().fsTotalSize].join()
            """
        #expect(last(input) == "1,14031,true")
    }

    @Test func aTierChangeSaysWhyItWaits() {
        var bench = Bench()
        let reason = bench.run(
            """
            sh.enableSharding('test', 'shard-01'); faults.fullDisk('shard-01-b'); faults.fullDisk('shard-01-c')
            db.y.insertOne({}, { writeConcern: { w: 1 } }); cluster.changeTier('M50'); wait('12m')
            cluster.update().waitsFor
            """)
        #expect(reason == "No electable secondary of shard-01 has caught up with the primary.")
        #expect(bench.run("cluster.members('shard-01').map(m => m.tier).join()") == "M40,M50,M50")
        #expect(bench.run("faults.clear(); wait('30s'); cluster.update().waitsFor") == "null")
    }

    @Test(arguments: [
        ("db.s.explain().find().sort({ a: 1 })", "so sort() cannot follow it"),
        ("db.s.createIndex({ 'a.$**': 1 })", "no query uses them"), ("'x'.padEnd(5e6)", "4 MiB"),
        ("Array(3e6)", "at most 2000000"), ("Array.from({ length: 3e6 })", "at most 2000000"),
        ("load.start({ namespace: 'a.b', queries: [{ name: 'q', rate: 1, filter: { k: '$doc.k' } }] })", "$$doc.k"),
    ])
    func namesTheLimitOrMistake(input: String, text: String) { #expect(last(input).contains(text)) }

    @Test func lintSuggestsTheSecondDollarSign() throws {
        let program = try Parser.parse("load.start({ queries: [{ filter: { a: '$$doc.a', k: '$doc.k' } }] })").get()
        #expect(Shell.vocabulary.problems(in: program).map(\.remedy) == ["Did you mean \"$$doc.k\"?"])
    }

    private static let load = """
        db.t.insertOne({}); load.start({ namespace: 'test.t', queries: [{ name: 'q', rate: 1e6 }] }); wait('2s')
        """

    @Test func helpListsEveryFieldOfAQuery() {
        let words = last("help('load.queries')").split { !$0.isLetter && !$0.isNumber }
        for field in last(Self.load, "Object.keys(load.queries()[0]).join()").split(separator: ",") {
            #expect(words.contains(field))
        }
    }

    @Test func currentOpFiltersLoads() {
        #expect(last(Self.load, "db.currentOp({ active: true, waitingForLock: false }).inprog[0].numYields") == "0")
        #expect(last(Self.load, "db.currentOp({ $or: [{ op: 'insert' }] }).inprog.length") == "0")
    }

    @Test func currentOpNamesTheShardOfATransaction() {
        let input = """
            sh.enableSharding('test', 'shard-02'); db.t.insertOne({})
            const s = db.getMongo().startSession(); s.startTransaction(); s.getDatabase('test').t.insertOne({})
            db.currentOp({ transaction: { $exists: true } }).inprog[0].shard
            """
        #expect(last(input) == "shard-02")
    }

    @Test func aMajorityWriteTakesBothRoundTrips() throws {
        var bench = Bench()
        let parameters: BSONDocument = [
            "shards": 1, "region": "US_WEST_2", "regions": ["us-east1", "us-west1", "europe-west1"],
        ]
        bench.sandbox = Sandbox(try SandboxConfiguration(parameters: parameters), seed: 1)
        let rest = bench.run(
            """
            db.t.insertOne({}); wait('5s'); const sent = Date.now(); db.t.insertOne({})
            Date.now() - sent - regions.roundTrip('us-west-2', 'us-east1') - regions.roundTrip('us-east1', 'europe-west1')
            """)
        #expect((0...15).contains(Int(rest) ?? -1), "\(rest)")
    }
}
