import LabFormat
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Predictions")
struct PredictionTests {
    private static let choice = "options: [{ text: Two, right: true }, { text: One, why: Both stay. }]"
    private static let count = "answer: db.items.countDocuments()"

    private static func text(_ keys: String, points: Int = 0) -> String {
        Sample.head + """

            ## Insert

            ```step
            minutes: 10
            ```

            ```quiz points=\(points)
            ask: How many ${size} and ${other} items?
            predict: true
            \(keys)
            ```

            ```shell
            db.items.insertOne({ _id: "a" })
            db.items.insertOne({ _id: {{"b" | any other}} })
            ```

            ```check points=4 "Two items"
            db.items.countDocuments() == 2   // Insert two.
            ```

            ```shell wrong "one" fails="Two items"
            db.items.insertOne({})
            ```

            ```hint
            Insert.
            ```
            """
    }

    private func start(_ keys: String, points: Int = 0) throws -> Session {
        try Session(
            Sample.lab(Self.text(keys, points: points)),
            identity: SessionIdentity(lab: "sample/sample", learner: "learner-1", optionOrder: .file))
    }

    private func results(_ effects: [Effect]) -> [PredictionResult] {
        effects.compactMap { if case .settled(let result) = $0 { result } else { nil } }
    }

    private let second = Input.command("db.items.insertOne({_id: 'c'});")

    @Test("A wrong prediction waits for the experiment, stays, and lets the step pass", arguments: [(0, 4), (4, 6)])
    func wrong(points: Int, total: Int) throws {
        var session = try start(Self.choice, points: points)
        #expect(session.type(.answer(1, "2")) == [.answered(quiz: 1, right: nil, why: [])])
        #expect(results(session.type(.check) + session.type(.runShown(1))) == [])
        #expect(session.type(.answer(1, "1")).refusals.count == 1)
        let result = PredictionResult(
            quiz: 1, predicted: "One", actual: "Two", isRight: false, explanations: ["Both stay."])
        #expect(results(session.type(second)) == [result])
        session.type(.undo(1), second, .check)
        #expect(session.answers == [.settled(result)])
        #expect(session.isFinished && session.points == total)
    }

    @Test func aSkippedPredictionStillShowsItsResult() throws {
        var session = try start(Self.count)
        #expect(results(session.type(.command("db.items.insertMany([{}, {}])"))) == [])
        let result = try #require(results(session.type(.check)).first)
        #expect(result.predicted == nil && result.actual == "2")
        #expect(session.points == 4)
    }

    @Test(arguments: ["when: db.items.findOne()", "after: db.items.insertOne({ _id: 'a' })"])
    func aNamedEventSettlesWithTheValuesOfThatMoment(key: String) throws {
        var session = try start("\(Self.count)\n\(key)\nexplain: It is {{= db.items.findOne()._id}}.")
        #expect(session.rightAnswer(to: session.step.quizzes[0]) == "1")
        #expect(results(session.type(.answer(1, "1"), .command("wait(1)"), .check)) == [])
        let result = try #require(results(session.type(.runShown(1))).first)
        #expect(result.isRight && result.explanations == ["It is a."])
    }

    @Test(
        "The result is that of the shown experiment, whatever the learner did first",
        arguments: [
            ([Input.command("db.items.find()"), .runShown(1)], false),
            ([.command("db.items.insertOne({})"), .runShown(1)], true),
            ([.command("db.items.insertOne({})"), .undo(1), .runShown(1)], false),
            ([.command("db.items.insertMany([{}, {}])"), .check], true),
        ])
    func changedFirst(inputs: [Input], hasNote: Bool) throws {
        var session = try start(
            "\(Self.choice)\nafter: db.items.insertOne({ _id: 'a' })\nresult: Only {{= db.items.countDocuments()}}")
        let effects = inputs.flatMap { session.type($0) }
        let result = try #require(results(effects).first)
        #expect(result.actual == "Only 1")
        #expect(result.explanations.joined().contains("commands alone") == hasNote)
    }

    @Test(arguments: [
        ("when: db.items.countDocuments() < 5", "already true"), ("when: db.items.countDocuments() > 5", "`when`"),
        ("after: wait(1)", "`after`"), ("explain: It is {{= db.items.findOne().x}}.", "has no value"),
    ])
    func theLabTestFindsMistakes(key: String, message: String) throws {
        let lab = try Sample.lab(Self.text("\(Self.choice)\n\(key)"))
        let report = LabTest(LabEdition(lab: lab, enhancements: [])).run()
        #expect("\(report.failures)".contains(message))
    }

    @Test(arguments: [
        ("predict: true", "", "applies only to a prediction"),
        ("ask: How", "ask: Are {{= 1 | one}}", "Blanks are not allowed"),
        ("```hint", "Text.\n---\n\n```hint", "makes it the heading"),
    ])
    func lintFindsMistakes(old: String, new: String, message: String) {
        let text = Self.text("\(Self.count)\nresult: All {{= 2}}").replacing(old, with: new)
        #expect("\(Linter().lab(bytes: Array(text.utf8), path: "a.md"))".contains(message))
    }
}
