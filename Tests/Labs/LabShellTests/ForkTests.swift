import LabSandbox
import LabShell
import Testing

/// `fork` and `start` run on a copy of the cluster. Shell state from the copy must not be applied to the original.
@Suite struct ForkTests {
    @Test func theFirstWriteCanBeInAFork() {
        var bench = Bench()
        #expect(bench.run("fork(() => db.t.insertOne({ _id: 1 }).acknowledged)") == "true")
        #expect(bench.run("db.t.insertOne({ _id: 1 }).insertedId") == "1")
    }

    @Test func theFirstWriteCanBeInStart() {
        var bench = Bench()
        let start = bench.sandbox
        let first = bench.shell.run("start(() => { db.t.insertOne({}) })", on: &bench.sandbox, start: start)
        #expect(first.error == nil)
        #expect(bench.run("db.t.insertOne({ _id: 1 }).insertedId") == "1")
    }

    @Test func anIDGeneratedInAForkIsNotReused() {
        var bench = Bench()
        _ = bench.run("const id = fork(() => new ObjectId()); db.t.insertOne({ _id: id })")
        #expect(bench.run("db.t.insertOne({}).acknowledged") == "true")
    }

    @Test(arguments: [
        ("1", "fork(() => {\nuse other\n})", "db", "test"),
        ("1", "fork(() => { db = connect('shard-01') })", "db.hello().msg", "isdbgrid"),
        ("const c = db.t.find(); c.next()._id", "fork(() => c.toArray().length)", "c.next()._id", "1"),
        ("const c = db.t.find()", "fork(() => c.toArray().length)", "c.toArray().length", "30"),
        ("db.t.find()", "fork(() => it.toArray().length)", "it.toArray().length", "10"),
        ("db.t.find()", "fork(() => print(db.u.find()))", "it.toArray().length", "10"),
        ("const seen = []", "fork(() => events.on('*', e => seen.push(e)))", "nodes.add('n'); seen.length", "0"),
        ("events.on('NODE_ADDED', e => print(e.node))", "fork(() => events.off(1))", "nodes.add('n'); 1", "n\n1"),
    ]) func changesInAForkAreReverted(_ before: String, _ fork: String, _ after: String, _ expected: String) {
        var bench = Bench()
        _ = bench.run("db.t.insertMany(Array.from({ length: 30 }, (_, i) => ({ _id: i })))")
        _ = bench.run(before)
        let inFork = bench.run(fork)
        #expect(!inFork.contains("Error"), "\(inFork)")
        #expect(bench.run(after) == expected)
    }

    /// Objects that leave the fork keep referring to its session, whose server is gone.
    @Test func aSessionOfAForkHasEnded() {
        var bench = Bench()
        _ = bench.run("const s = fork(() => db.getMongo().startSession())")
        _ = bench.run("const d = fork(() => db.getMongo().startSession().getDatabase('test'))")
        let message = "MongoExpiredSessionError: Cannot use a session that has ended."
        #expect(bench.run("s.startTransaction()").hasPrefix(message))
        #expect(bench.run("d.t.findOne()").hasPrefix(message))
        #expect(bench.run("const r = db.getMongo().startSession(); r.hasEnded()") == "false")
    }
}
