import Testing

/// What clients see of members that are added or delayed.
@Suite struct ChangedMemberTests {
    private var bench: Bench = Bench()

    init() { _ = bench.run("const c = db.c; c.insertOne({}); db = connect('shard-01-a/admin')") }

    private mutating func delayThirdMember() {
        let change = "Object.assign(conf.members[2], { priority: 0, secondaryDelaySecs: 60 })"
        #expect(bench.run("const conf = rs.conf(); \(change); rs.reconfig(conf).ok") == "1")
    }

    @Test(arguments: [20, 180]) mutating func idleTimeIsNotLag(seconds: Int) throws {
        _ = bench.run("wait('1h')")
        delayThirdMember()
        _ = bench.run("wait('\(seconds)s'); c.insertOne({}); const members = rs.status().members")
        let lag = try #require(Int(bench.run("(members[0].optimeDate - members[2].optimeDate) / 1000")))
        #expect((0...13).contains(lag - min(seconds, 60)))
    }

    @Test mutating func aDelayedMemberListsADroppedCollection() {
        delayThirdMember()
        _ = bench.run("wait('10s'); c.drop(); const late = connect('shard-01-c/test')")
        #expect(bench.run("late.getCollectionNames()") == "[ 'c' ]")
        #expect(bench.run("wait('70s'); late.getCollectionNames()") == "[]")
    }

    @Test mutating func aPoolFindsANewMember() {
        let script = """
            pools.create("p", { replicaSet: "shard-01", instances: 2, readPreference: "secondary",
              readPreferenceTags: [{ use: "reports" }], maxStalenessSeconds: 120 })
            rs.add({ host: "shard-01-d.shardlab.test:27018", tags: { use: "reports" } })
            wait("1m")
            pools.run({ name: "r", pool: "p", clients: 2, thinkTime: "1s", duration: "5s" })
            wait("1m")
            pools.figures("r").failed
            """
        #expect(bench.run(script) == "0")
    }
}
