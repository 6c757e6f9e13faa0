import Testing

@testable import LabEngine

@Suite struct LargeBudgetTests {
    private static let setup: String = """
        ```shell setup
        load.start({ namespace: "test.events", batch: 16000, batches: 1 })
        wait("1m")
        ```

        """
    private static let scan: String = "db.events.find({ key: { $lt: 50 } }).hint({ $natural: 1 }).toArray().length"

    @Test(
        "A scan that is too large to count does not pass a budget, or hide a write",
        arguments: [
            ("documentsRead: 15000", "reads more than 10,000 documents, which is too many to measure"),
            ("bytesRead: 400000", "reads more than 10,000 documents, which is too many to measure"),
            ("documentsRead: 3", "reads more than 10,000 documents (budget: 3)"),
            ("documentsWritten: 1", "writes 3 documents (budget: 1)"),
            ("documentsWritten: 3, commands: 2", nil),
        ] as [(String, String?)])
    func largeScan(budget: String, excess: String?) throws {
        let code = "db.orders.updateMany({}, { $set: { events: \(Self.scan) } })"
        let exercise = ExerciseTests.query(code, attributes: "budget=\"\(budget)\"")
        var session = try ExerciseTests().session(Self.setup + exercise)
        let result = try ExerciseTests().run(code, in: &session)
        let expected = excess.map { "The result is right, but your code \($0)." } ?? "Correct."
        #expect(result.summary == expected)
    }

    @Test("A write that overflows the oplog does not count as no write")
    func largeWrite() throws {
        let code = """
            const text = "x".repeat(3000000)
            db.orders.updateMany({}, { $set: { a: text, b: text, c: text, d: text } })
            db.orders.updateMany({}, { $unset: { a: 1, b: 1, c: 1, d: 1 } }).modifiedCount
            """
        let exercise = ExerciseTests.query("db.orders.countDocuments()", attributes: "budget=\"bytesWritten: 1000\"")
        var session = try ExerciseTests().session(exercise)
        let result = try ExerciseTests().run(code, in: &session)
        #expect(result.summary.contains("writes more than the oplog holds"))
    }
}
