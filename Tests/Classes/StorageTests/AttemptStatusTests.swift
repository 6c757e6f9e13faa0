import Foundation
import LabEngine
import LabFormat
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

@Suite("The status that is stored with each input")
struct AttemptStatusTests {
    private static let texts = LogicTexts(
        path: "labs/t/two.md",
        lab: """
            ---
            title: Two steps
            difficulty: beginner
            minutes: 10
            modes: [lab]
            sandbox: { shards: 2 }
            ---

            ## First

            ```step
            minutes: 5
            ```

            Insert two documents.

            ```check points=2 "A is there"
            db.a.countDocuments() == 1   // It is missing.
            ```

            ```check points=2 "B is there"
            db.b.countDocuments() == 1   // It is missing.
            ```

            ```hint
            Use insertOne.
            ```

            ```shell solution
            db.a.insertOne({}); db.b.insertOne({})
            ```

            ## Second

            ```step
            minutes: 5
            ```

            Insert another.

            ```check points=4 "C is there"
            db.c.countDocuments() == 1   // It is missing.
            ```

            ```shell solution
            db.c.insertOne({})
            ```
            """, enhancements: [])

    private let store: DataStore
    private let attempt: Attempt
    private var session: Session
    private var clock: Int64 = 1_000

    init() throws {
        store = try TestStore.open()
        attempt = try Attempt(
            #require(Self.texts.edition), texts: Self.texts,
            identity: SessionIdentity(course: "", lab: "t/two", learner: "ann"), mode: .lab, store: store, clock: 1)
        session = attempt.session
    }

    private var status: AttemptStatus { get throws { try store.summaries()[0].status } }

    /// Each input arrives `pause` seconds after the one before.
    private mutating func play(_ inputs: Input..., pause: Int64 = 10) throws {
        for input in inputs {
            let before = session
            clock += pause
            let effects = session.handle(input, clock: clock)
            var line = try #require(PendingLine(after: before, in: session, to: attempt.saved))
            line.outcome = InputOutcome(session: session, effects: effects, verdicts: session.currentVerdicts)
            try attempt.save(line)
        }
    }

    private func insert(_ name: String) -> Input { .command("db.\(name).insertOne({})") }

    @Test("Tasks are followed without a check")
    mutating func tasks() throws {
        try play(.command("1"))
        #expect(try status.openTasks == ["check-1", "check-2"])
        try play(insert("b"), pause: 70)
        #expect(try status.openTasks == ["check-1"] && !status.isDoneUnchecked)
        try play(insert("a"), pause: 30)
        #expect(try status.isDoneUnchecked && status.points == 0)
        #expect(try status.currentStep.tasks.map { "\($0.id) \($0.seconds)" } == ["check-2 70", "check-1 30"])
        try play(.check)
        #expect(try !status.isDoneUnchecked && status.lastPass == clock)
        try play(.next)
        #expect(try status.step == 2 && status.openTasks == ["check-1"] && status.currentStep.inputs == 0)
    }

    @Test("A learner is stuck after ten active minutes without completing a task; long pauses do not count")
    mutating func stuckByTime() throws {
        try play(.command("1"), .command("2"), pause: 86_400)
        try play(.command("3"), pause: 599)
        #expect(try !status.isStuck)
        try play(.command("4"), pause: 1)
        #expect(try status.isStuck)
        try play(insert("a"))
        #expect(try !status.isStuck && status.currentStep.seconds == 610)
        try play(insert("b"), .check)
        try play(.command("5"), .command("6"), pause: 500)
        #expect(try !status.isStuck, "the step has passed")
    }

    @Test("A learner is stuck after five errors in a row, until a command succeeds")
    mutating func stuckByErrors() throws {
        try play(.command("x"), .command("("), .hint, .command("db.a.nope()"), .check, .command("y"))
        #expect(try status.errorsInARow == 4 && !status.isStuck)
        try play(.command("z"))
        #expect(try status.isStuck)
        try play(.command("1"))
        #expect(try status.errorsInARow == 0)
    }

    @Test("Points, help and their history agree with the journal")
    mutating func agreesWithJournal() throws {
        try play(.hint, .hint, insert("a"), .check, insert("b"), .check, .next, .solution(run: false))
        try play(.solution(run: true), .check)
        let (status, activity) = (try status, Activity(session.journal.lines))
        #expect(status.steps.map(\.points) == [1, 2].map { session.points(ofStep: $0).points })
        #expect(status.history == activity.history && status.passedSteps == 2 && status.inputs == 10)
        #expect(status.hints == 1 && status.solutions == 1)
        #expect(AttemptStatus(stored: status.text) == status)
    }

    @Test("The terminal stores the open tasks too")
    func terminal() throws {
        var persisted = PersistedSession(attempt)
        for input in [insert("a"), .command("nope")] { _ = try persisted.handle(input) }
        #expect(try status.openTasks == ["check-2"] && status.errorsInARow == 1)
    }

    @Test("A missing or damaged status is computed from the journal", arguments: [nil, "", "1 5", "9", "1 x"])
    mutating func recomputed(text: String?) throws {
        try play(insert("a"), .check)
        try store.write { try $0.execute(sql: "UPDATE attempt SET status = ?", arguments: [text]) }
        #expect(try status.points == 2 && status.openTasks == ["check-2"])
        try play(insert("b"))
        #expect(try status.inputs == 3 && status.isDoneUnchecked)
    }

    @Test("It does not grow with the inputs, and reading it needs no line")
    mutating func small() throws {
        for _ in 1...50 { try play(insert("a"), .undo(1)) }
        var bounded = try status
        #expect(bounded.uncheckedHistory.count == 64 && bounded.uncheckedHistory.last?.points == 0)
        bounded.uncheckedHistory = []
        #expect(bounded.text.count < 120)
        try store.write { try $0.execute(sql: "UPDATE line SET json = '{'") }
        #expect(try status.inputs == 100)
    }
}
