import LabFormat
import Testing

@testable import LabEngine

@Suite("Verdicts on goals")
struct GoalVerdictTests {
    private static let text =
        Sample.head + """
            ## Stock ${size} and ${other}

            ```step
            minutes: 10
            points: 6
            ```

            ```check points=2 "Two items"
            db.items.countDocuments() >= 2   // There are too few.
            ```

            ```goal points=4 "Few items"
            value: db.items.countDocuments()
            better: lower
            ```

            ```shell solution "passes"
            db.items.insertMany([{}, {}])
            ```

            ```shell solution "fails"
            db.items.insertOne({})
            ```

            ```shell wrong "one" fails="Two items"
            db.items.insertOne({})
            ```
            """

    private func session() throws -> Session {
        try Session(Sample.lab(Self.text), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    @Test("A goal is met only if its step passes, and a failing solution does not set its value")
    func par() throws {
        var session = try session()
        session.type(.command("db.items.insertOne({})"))
        #expect(session.checked() == ["Two items: - 0", "Few items: - 0"])
        session.type(.command("db.items.insertOne({})"))
        #expect(session.checked() == ["Two items: 2", "Few items: 4"])
    }

    @Test("A better result after the step has passed is noticed, and counts at the next check")
    func improving() throws {
        var session = try session()
        session.type(.command("db.items.insertMany([{}, {}, { a: 1 }, { a: 1 }])"), .check)
        #expect(session.points == 4)
        #expect(!session.wouldRaiseScore(with: session.currentVerdicts))
        session.type(.command("db.items.deleteMany({ a: 1 })"))
        #expect(session.wouldRaiseScore(with: session.currentVerdicts))
        session.type(.check)
        #expect(session.points == 6)
    }
}
