import Testing

/// Arbiters on the shards of a cluster.
@Suite struct ArbiterShellTests {
    private var bench = Bench()

    /// shard-01 becomes a primary, a secondary and an arbiter.
    init() {
        _ = bench.run("const router = db; db = connect('shard-01-a/admin'); rs.remove('shard-01-c'); wait('10s')")
        #expect(bench.run("rs.addArb('arbiter:27018')").contains("setDefaultRWConcern"))
        _ = bench.run("router.adminCommand({ setDefaultRWConcern: 1, defaultWriteConcern: { w: 1 } })")
        #expect(bench.run("rs.addArb('arbiter:27018').ok") == "1")
        _ = bench.run("wait('30s')")
    }

    @Test mutating func reconfigForPSASetTakesTwoSteps() {
        _ = bench.run("const c = rs.conf(); c.members[1].votes = 0; c.members[1].priority = 0; rs.reconfig(c)")
        _ = bench.run("wait('10s'); c.members[1].votes = 1; c.members[1].priority = 1")
        #expect(bench.run("rs.reconfig(c)").contains("PSA topology"))
        #expect(bench.run("rs.reconfigForPSASet(7, c)").contains("no member with votes: 1"))
        #expect(bench.run("rs.reconfigForPSASet(1, c).ok") == "1")
        #expect(bench.run("rs.conf().members[1].priority") == "1")
    }

    @Test mutating func aTransactionWritesToOneShardOnly() {
        _ = bench.run("db = router; sh.enableSharding('t', 'shard-01'); sh.shardCollection('t.c', { n: 1 })")
        _ = bench.run("sh.moveRange('t.c', 'shard-02', { n: 5 }, { n: MaxKey() })")
        _ = bench.run("const s = db.getMongo().startSession(), c = s.getDatabase('t').c")
        let refusal = "'prepareTransaction' is not supported for replica sets with arbiters"
        #expect(bench.run("s.withTransaction(() => c.insertMany([{ n: 1 }, { n: 9 }]))").contains(refusal))
        #expect(bench.run("s.withTransaction(() => c.insertOne({ n: 1 })); c.countDocuments()") == "1")
        #expect(bench.run("c.updateOne({ n: 1 }, { $set: { n: 9 } })").contains(refusal))
    }
}
