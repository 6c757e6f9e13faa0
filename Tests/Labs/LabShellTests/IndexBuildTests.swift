import BSON
import LabSandbox
import LabShell
import SimKernel
import Testing

@Suite("Index builds in a sandbox with indexBuildRate")
struct IndexBuildTests {
    private var bench = Bench()

    init() throws {
        bench.sandbox = Sandbox(try SandboxConfiguration(parameters: ["shards": 1, "indexBuildRate": 10]), seed: 1)
        _ = bench.run("db.c.insertMany(Array.from({ length: 600 }, (_, a) => ({ a, b: 0 })))")
    }

    @Test mutating func queriesKeepTheirPlanUntilTheBuildEnds() {
        let text = bench.run(
            """
            load.start({ namespace: "test.c", queries: [{ name: "Q", filter: { a: "$$doc.a" }, rate: 1 }] })
            const examined = () => load.queries()[0].docsExamined
            const progress = () => db.currentOp({ "command.createIndexes": "c" }).inprog[0].progress.done
            meanwhile(() => db.c.createIndex({ a: 1 }), () => `${progress()} ${examined()}`, { every: "25s" })
            examined()
            """)
        #expect(text == "250 600\n500 600\n1")
        #expect(bench.run("Math.round(10 * metrics.max('utilisation{shard=\"shard-01\"}'))") == "3")
    }

    @Test(arguments: [
        ("db.c.createIndexes([{ a: 1 }, { b: 1 }])", 61, 3), ("db.c.createIndex({ _id: 1 })", 0, 1),
        ("db.empty.createIndex({ a: 1 })", 0, 1), ("db.c.createIndex({ a: 1 }, { maxTimeMS: 5000 })", 5, 1),
        ("db.c.createIndex({ b: 1 }, { unique: true })", 61, 1),
    ])
    mutating func duration(_ command: String, _ seconds: Int, _ indexes: Int) {
        _ = bench.run(command)
        #expect(Int(bench.sandbox.now.inSeconds) == seconds)
        #expect(bench.run("wait('2m'); db.c.getIndexes().length") == "\(indexes)")
    }

    @Test mutating func aBuildDoesNotRecreateADroppedCollection() {
        let text = bench.run(
            """
            const drop = () => { db.c.drop(); wait("2m"); return db.getCollectionNames().length }
            meanwhile(() => db.c.createIndex({ a: 1 }), drop, { every: "40s" })
            """)
        #expect(text.split(separator: "\n").contains("0"))
    }

    @Test mutating func killOpAbortsABuild() {
        let text = bench.run(
            """
            const kill = () => { db.killOp(db.currentOp().inprog[0].opid); wait("2m"); return db.c.getIndexes().length }
            meanwhile(() => db.c.createIndex({ a: 1 }), kill, { every: "40s" })
            """)
        #expect(text.split(separator: "\n").contains("1"))
    }
}
