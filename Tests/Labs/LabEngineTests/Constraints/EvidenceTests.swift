import LabFormat
import Testing

@testable import LabEngine

@Suite("What a failed Check shows")
struct EvidenceTests {
    private static let wrongIndex = Input.command("db.orders.createIndex({ day: 1 })")

    private static func budget(_ flags: String, limit: Int) -> String {
        """
        ```check \(flags) "Few indexes"
        const count = db.orders.getIndexes().length
        count <= \(limit)
        ```

        ```quantity
        value: count
        label: Indexes
        ```

        ```shell wrong "many" fails="Few indexes"
        db.orders.createIndexes([{ total: 1 }, { a: 1 }, { b: 1 }])
        ```
        """
    }

    @Test(arguments: [("constraint", 2, true), ("constraint", 3, false), ("keep constraint", 3, true)])
    func aUsedBudgetIsNamedUntilTheStepIsRestarted(_ flags: String, _ limit: Int, _ isUsed: Bool) throws {
        var session = try ConstraintLab(blocks: Self.budget(flags, limit: limit)).session()
        session.type(.command("db.notes.insertOne({})"))
        #expect(session.usedBudget(in: session.verdictsOfCheck()) == nil)
        session.type(Self.wrongIndex)
        #expect(session.usedBudget(in: session.verdictsOfCheck())?.value == (isUsed ? 2 : nil))
        session.type(.restart, ConstraintLab.solution)
        #expect(session.usedBudget(in: session.verdictsOfCheck()) == nil)
    }
}
