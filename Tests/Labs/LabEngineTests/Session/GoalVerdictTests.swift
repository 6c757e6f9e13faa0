import LabFormat
import Testing

@testable import Authoring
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

    /// The goal allows two commands that write.
    private static let budget =
        Sample.head + """
            ## Stock

            ```check points=2 "Two items"
            db.items.countDocuments() >= 2   // There are too few.
            ```

            ```goal points=4 "Few commands"
            value: actions.length
            better: lower
            par: 2
            ```

            ```shell solution
            db.items.insertMany([{}, {}])
            ```

            ```shell wrong "one at a time" fails="Few commands"
            db.items.insertOne({})
            db.items.insertOne({})
            db.items.insertOne({})
            ```
            """

    @Test func aStatedParReplacesTheSolutionsValue() throws {
        var session = try Session(
            Sample.lab(Self.budget), identity: SessionIdentity(lab: "sample/sample", learner: "a"))
        for _ in 1...2 { session.type(.command("db.items.insertOne({})")) }
        var beyond = session
        #expect(session.checked() == ["Two items: 2", "Few commands: 4"])
        for _ in 1...2 { beyond.type(.command("db.items.insertOne({})")) }
        beyond.type(.command("const actions = []"))
        #expect(beyond.checked() == ["Two items: 2", "Few commands: - 2"])
        #expect(beyond.hasPassed(step: 1))
    }

    @Test(arguments: [
        (par: "2", failing: []), (par: "0", failing: ["unnamed"]), (par: "3", failing: ["one at a time"]),
    ])
    func theLabTestProvesAStatedPar(par: String, failing: [String]) throws {
        let lab = try Sample.lab(Self.budget.replacing("par: 2", with: "par: \(par)"))
        let proof = StepProof(entry: try Session(lab, identity: SessionIdentity(lab: "sample/sample", learner: "a")))
        let results = proof.routes.map { proof.solution($0).result } + proof.step.wrongs.map(proof.wrong)
        #expect(results.filter { $0.failure != nil }.map(\.subject) == failing)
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
