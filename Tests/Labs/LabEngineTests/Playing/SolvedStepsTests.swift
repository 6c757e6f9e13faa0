import LabFormat
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Solved steps of a lab that is being written")
struct SolvedStepsTests {
    private static let text =
        Sample.head + """
            ## One

            ```step
            minutes: 5
            ```

            ```shell
            db.items.insertOne({ _id: 1 })
            ```

            ```check points=4 "An item"
            db.items.countDocuments() == 1
            ```

            ## Two

            ```step
            minutes: 5
            ```

            ```shell setup
            db.other.insertOne({ _id: 7 })
            ```

            ```shell
            db.items.insertOne({ _id: 2 })
            ```

            ```check points=4 "Two items"
            db.items.countDocuments() == 2
            ```
            """

    private static let identity = SessionIdentity(lab: "sample/sample", learner: "ann")

    private static func entered(_ text: String, _ solved: inout SolvedSteps) throws -> Session {
        let edition = LabEdition(lab: try Sample.lab(text), enhancements: [])
        return try solved.session(entering: 2, of: edition, identity: identity, mode: .lab)
    }

    @Test(
        "After an edit, a step starts as if the earlier steps had been solved again",
        arguments: [
            ("", ""), ("## One", "## The first"), ("## Two", "## The second"), ("{ _id: 7 }", "{ _id: 8 }"),
            ("\"Two items\"", "\"A pair\""),
            ("insertOne({ _id: 1 })", "insertOne({ _id: 5 })"), ("shards: 2", "shards: 3"),
            ("db.items.countDocuments() == 1", "db.items.countDocuments() > 0"),
        ])
    func edits(old: String, new: String) throws {
        var solved = SolvedSteps()
        _ = try Self.entered(Self.text, &solved)
        let edited = old.isEmpty ? Self.text : Self.text.replacing(old, with: new)
        var session = try Self.entered(edited, &solved)
        var fresh = SolvedSteps()
        var expected = try Self.entered(edited, &fresh)
        #expect(session.stateHash() == expected.stateHash())
        #expect(session.plan.steps.map(\.title) == expected.plan.steps.map(\.title))
        #expect(session.currentVerdicts == expected.currentVerdicts)
        for command in ["db.items.insertOne({ _id: 2 })", "db.other.find()"] {
            #expect(session.handle(.command(command)) == expected.handle(.command(command)))
        }
        #expect(session.handle(.check) == expected.handle(.check))
        #expect(session.journal.lines == expected.journal.lines)
    }

    @Test("A lab test stops early when its result is no longer needed")
    func unwanted() throws {
        let edition = LabEdition(lab: try Sample.lab(Self.text), enhancements: [])
        #expect(LabTest(edition).run().passed)
        #expect(LabTest(edition, isWanted: { false }).run().results.count < 3)
    }

    @Test("Solves the steps before a given step, and can play its wrong answers")
    func skipping() throws {
        var session = try Shop.session()
        try session.solveSteps(before: 3)
        #expect(session.stepNumber == 3)
        #expect(session.passedSteps == 2)
        #expect(session.wrongAnswers == ["too many"])
        let moves = try #require(session.moves(ofWrongAnswer: "too many"))
        #expect(session.playEach(moves) == [])
        #expect(session.verdictsOfCheck().filter { $0.part == .check && !$0.holds }.map(\.title) == ["Item 3"])
        #expect(session.moves(ofWrongAnswer: "nothing") == nil)
    }
}
