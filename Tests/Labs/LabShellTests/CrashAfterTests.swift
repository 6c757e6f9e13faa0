import Testing

@Suite struct CrashAfterTests {
    private var bench = Bench()

    @Test(arguments: [(0, "true 0"), (1, "true 1"), (2, "true 2"), (3, "false 3")])
    mutating func onlyTheFirstWritesHappen(writes: Int, expected: String) {
        let text = bench.run(
            """
            const add = () => { db.a.findOne(); db.a.insertOne({}) }
            const work = () => { try { add(); add() } catch (error) { print("caught") } finally { add() } }
            print(crashAfter(\(writes), work), db.a.countDocuments())
            """)
        #expect(text == expected)
    }

    @Test(arguments: [(1, "true 0 2"), (2, "true 0 2"), (3, "false 2 4")])
    mutating func aTransactionIsAbortedAndCanRunAgain(writes: Int, expected: String) {
        let text = bench.run(
            """
            db.a.insertOne({ n: 0 })
            const session = db.getMongo().startSession()
            const add = () => session.getDatabase("test").a.updateOne({}, { $inc: { n: 1 } })
            const work = () => { session.withTransaction(() => { add(); add() }); return db.a.findOne().n }
            print(crashAfter(\(writes), work), db.a.findOne().n, work())
            """)
        #expect(text == expected)
    }

    @Test(arguments: [
        ("-1, () => 1", "whole number"), ("NaN, () => 1", "whole number"), ("1, () => nobody", "not defined"),
        ("1, () => crashAfter(9, () => 1)", "nested"),
    ])
    mutating func errorsAreReported(arguments: String, message: String) {
        let text = bench.run("crashAfter(\(arguments))")
        #expect(text.contains(message))
    }
}
