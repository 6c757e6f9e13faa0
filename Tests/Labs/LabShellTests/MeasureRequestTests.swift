import LabShell
import Testing

@Suite struct MeasureRequestTests {
    private var bench: Bench = Bench()

    /// In both collections, the keys below 10 are on shard-01, and the others on shard-02.
    init() {
        _ = bench.run(
            """
            sh.stopBalancer(); sh.enableSharding("test", "shard-01")
            for (const [name, key] of [["orders", "_id"], ["lines", "order"]]) {
              sh.shardCollection("test." + name, { [key]: 1 })
              sh.splitAt("test." + name, { [key]: 10 })
              sh.moveChunk("test." + name, { [key]: 10 }, "shard-02")
            }
            db.orders.insertMany([{ _id: 1 }, { _id: 11 }])
            db.lines.insertMany([{ _id: 1, order: 1 }, { _id: 2, order: 1 }, { _id: 3, order: 11 }])
            const join = (foreignField, more) => ({ $lookup: { from: "lines", localField: "_id", foreignField, as: "l", ...more } })
            const joined = (...stages) => db.orders.aggregate([{ $match: { _id: 1 } }, ...stages])
            db.createView("pages", "orders", [join("order")])
            const atomically = f => db.getMongo().startSession().withTransaction(s => f(s.getDatabase("test")))
            """)
    }

    /// The figures are commands, shards, documents read and documents written.
    @Test(arguments: [
        ("1", "0 0 0 0"),
        ("db.orders.findOne({ _id: 1 })", "1 1 1 0"),
        ("[1, 1, 11].map(_id => db.orders.findOne({ _id }))", "3 2 2 0"),
        ("db.lines.find({ item: 'tea' })", "1 2 3 0"),
        ("db.lines.find({ order: 1 }).limit(1)", "1 1 1 0"),
        ("db.lines.find({ order: 1 }).batchSize(1).toArray()", "2 1 2 0"),
        ("joined(join('order'))", "1 1 3 0"),
        ("joined(join('order', { pipeline: [{ $limit: 1 }] }))", "1 1 2 0"),
        ("joined(join('order', { pipeline: [{ $sort: { n: 1 } }] }))", "1 1 3 0"),
        ("joined(join('order', { pipeline: [{ $count: 'n' }] }))", "1 1 1 0"),
        ("joined(join('other'))", "1 2 4 0"),
        ("db.orders.find({ $expr: { $eq: ['$_id', 2] } })", "1 1 0 0"),
        ("db.lines.aggregate([{ $match: { order: 1 } }, { $group: { _id: 0, n: { $sum: '$order' } } }])", "1 1 0 0"),
        ("db.lines.aggregate([{ $match: { order: 1 } }, { $set: { n: 1 } }, { $limit: 1 }])", "1 1 1 0"),
        ("({ pages: [db.orders.find({ _id: 1 }), db.lines.find({ order: 1 }).batchSize(1)] })", "3 1 3 0"),
        ("joined({ $unionWith: 'lines' })", "1 2 4 0"),
        ("db.pages.findOne({ _id: 11 })", "1 1 2 0"),
        ("db.aggregate([{ $documents: [{ _id: 11 }] }, join('_id', { from: 'pages' })])", "1 1 2 0"),
        ("db.orders.insertOne({ _id: 12 })", "1 1 0 1"),
        ("db.lines.updateMany({}, { $set: { n: 1 } })", "1 2 3 3"),
        ("db.orders.deleteOne({ _id: 1 })", "1 1 1 1"),
        ("atomically(tx => tx.orders.insertMany([{ _id: 2 }, { _id: 12 }]))", "2 2 0 2"),
        ("fork(() => { db.orders.insertOne({ _id: 2 }); db.orders.findOne({ _id: 11 }) })", "2 2 1 1"),
    ])
    mutating func countsTheWork(request: String, figures: String) {
        _ = bench.run("const r = measureRequest(() => \(request))")
        #expect(bench.run("print(r.commands, r.shards, r.documentsRead, r.documentsWritten)") == figures)
        #expect(bench.run("db.orders.countDocuments()") == "2")
    }

    @Test mutating func aJoinFailsOnlyWithoutAShardThatItNeeds() {
        _ = bench.run("for (const member of 'abc') faults.kill('shard-02-' + member)")
        #expect(bench.run("joined(join('order')).next().l.length") == "2")
        #expect(bench.run("joined(join('order', { pipeline: [{ $project: { order: 1 } }] })).next().l.length") == "2")
        #expect(bench.run("joined(join('other')).toArray()").contains("FailedToSatisfyReadPreference"))
    }

    @Test mutating func countsWholeDocumentsButNotTheSetup() {
        let text = bench.run(
            """
            const r = measureRequest(() => db.orders.updateOne({ _id: 2 }, { $set: { n: 1 } }), { setup: () => db.orders.insertOne({ _id: 2 }) })
            print(r.commands, r.bytesRead == bsonsize({ _id: 2 }), r.bytesWritten == bsonsize({ _id: 2, n: 1 }), r.shardNames[0])
            """)
        #expect(text == "1 true true shard-01")
    }

    @Test(arguments: [
        ("budget: { shards: 2 }, returns: 2", "null null"),
        ("title: 'The list', budget: { commands: 1, shards: 1 }", "shards The list needs 2 shards (budget: 1)."),
        ("budget: { shards: 1 }, returns: 3", "returns The request returns a wrong result: it is 2; expected 3."),
    ])
    mutating func namesTheFirstProblem(options: String, problem: String) {
        _ = bench.run("const r = measureRequest(() => db.orders.find().toArray().length, { \(options) })")
        #expect(bench.run("print(r.failed, r.problem)") == problem)
    }

    @Test(arguments: [
        ("budget: { shards: 1 }", "commands"), ("returns: 2", "commands"), ("budget: { commands: 0 }", "null"),
    ])
    mutating func aResultFromAVariableIsNotWithinBudget(options: String, failed: String) {
        _ = bench.run("const cached = db.orders.find().toArray()")
        #expect(bench.run("print(measureRequest(() => cached.length, { \(options) }).failed)") == failed)
    }

    @Test(arguments: [
        "db.orders.updateMany(filter, { $set: { n: 1 } })", "db.orders.deleteMany(filter)",
    ])
    mutating func aWriteForSeveralShardsGoesToAll(write: String) {
        _ = bench.run(
            "sh.splitAt('test.orders', { _id: 20 }); sh.moveChunk('test.orders', { _id: 20 }, sh.addShard('extra').shardAdded)"
        )
        _ = bench.run("const shards = filter => measureRequest(() => \(write)).shards")
        #expect(bench.run("shards({ _id: { $in: [1, 2] } })") == "1")
        #expect(bench.run("shards({ _id: { $in: [1, 11] } })") == "3")
    }

    @Test(arguments: [
        ("() => { while (true) {} }", "steps"),
        ("() => measureRequest(() => 1)", "cannot be nested"),
        ("() => 1, { budget: { trips: 1 } }", "trips"),
        ("() => 1, { budget: { shards: -1 } }", "shards"),
        ("() => db.many.insertMany(Array.from({ length: 10001 }, () => ({})))", "at most 10,000 documents"),
    ])
    mutating func rejectsBadInput(arguments: String, message: String) {
        #expect(bench.run("measureRequest(\(arguments))").contains(message))
        #expect(bench.run("measureRequest(() => db.orders.findOne({ _id: 1 })).commands") == "1")
    }

    /// Ada and Bo have two notes each, and the request reads Ada's.
    @Test(arguments: [
        (store: "db.notes.insertOne({ _id: name + n, name, text })", filter: "{ name: 'Ada' }", failed: "shards"),
        (
            store: "db.notes.insertOne({ _id: name + n, name, text })", filter: "{ _id: { $in: ['Ada1', 'Ada2'] } }",
            failed: "null"
        ),
        (store: "db.notes.insertOne({ _id: n + name, text })", filter: "{ _id: '1Ada' }", failed: "returns"),
        (
            store: "db.notes.updateOne({ _id: 0 }, { $push: { name } }, { upsert: true })", filter: "{}",
            failed: "spread"
        ),
        (store: "for (const c of 'abcde') db[c].insertOne({})", filter: "{}", failed: "spread"),
        (store: "db.notes.insertMany(Array.from({ length: 51 }, () => ({})))", filter: "{}", failed: "spread"),
    ])
    mutating func testsADesignOnSeveralShards(store: String, filter: String, failed: String) {
        let text = bench.run(
            """
            const request = { run: () => db.notes.find(\(filter)).toArray().map(note => note.text), returns: ["x", "x"] }
            print(testDesign({
              ids: ["Ada", "Bo"], requests: () => [{ ...request, budget: { shards: 1 } }],
              store: suffix => { for (const name of ["Ada", "Bo"]) for (const n of [1, 2]) { const text = "x" + suffix; \(store) } }
            }).failed)
            """)
        #expect(text == failed)
    }
}
