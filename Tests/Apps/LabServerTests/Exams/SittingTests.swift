import Classroom
import Foundation
import Grading
import HTTPTypes
import Hummingbird
import LabEngine
import LabHosting
import NIOCore
import SQLDatabase
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("An exam gives verdicts only at a Check, and every answer on the screen counts")
struct SittingTests {
    /// Each part is worth another power of two, so a grade tells which ones count.
    private static let text = """
        ---
        title: The Vault
        difficulty: beginner
        minutes: 5
        modes: [lab]
        sandbox: { shards: 1 }
        ---
        ```shell setup
        db.stock.insertMany([{ _id: 1, size: 5 }, { _id: 2, size: 7 }])
        ```
        ## Fill it
        ```quiz points=1
        ask: Which one?
        text: apple
        ```
        ```quiz points=2
        ask: How much is it?
        answer: "1.5"
        waits: true
        ```
        ```exercise points=4 "Large ones"
        db.stock.find()
        ```
        ```exercise answer
        db.stock.find({ size: { $gt: 6 } })
        ```
        ```check points=8 "A pear"
        const pears = db.items.countDocuments({ _id: "pear" })
        pears >= 1   // There is no pear. Use the secret-remedy.
        ```
        ```quantity
        value: pears
        label: Pears
        ```
        ```shell solution
        db.items.insertOne({ _id: "pear" })
        ```
        ```passed
        The secret-explanation.
        ```
        ## Count it
        ```quiz points=16
        ask: How many items will there be?
        predict: true
        answer: db.items.countDocuments()
        ```
        ```check points=32 "A plum too"
        db.items.countDocuments({ _id: { $in: ["pear", "plum"] } }) == 2   // One is missing.
        ```
        ```shell solution
        db.items.insertOne({ _id: "plum" })
        ```
        """
    private static let rightQuery = "db.stock.find({ size: { $gt: 6 } })"
    private static let pear = #"db.items.insertOne({ _id: "pear" })"#

    private let lab: AssignedLab
    private var store: DataStore { lab.managed.site.host.store }

    init() async throws {
        lab = try AssignedLab(Self.text)
        try lab.assign(.exam)
        try await lab.send(["do": "start"])
    }

    private var attempt: AttemptSummary { get throws { try #require(try store.summaries(lab: AssignedLab.id).last) } }

    @discardableResult
    private func answer(_ number: Int, _ text: String) async throws -> Site.Answer {
        try await lab.send(["do": "answer", "number": "\(number)", "value": text])
    }

    @discardableResult
    private func saveDraft(_ code: String, inputs: Int? = nil, step: Int = 1) async throws -> Int {
        let query = try "attempt=\(attempt.attempt.id)&step=\(step)&number=1&inputs=\(inputs ?? attempt.status.lines)"
        return try await lab.managed.site.send(
            .post, "\(AssignedLab.path)/code?\(query)", lab.learner.headers, .init(buffer: .init(string: code))
        ).status
    }

    /// Everything that the learner can get after each form, in a new attempt with the same seed.
    private func responses(to forms: [[String: String]]) async throws -> [String] {
        try store.write { try $0.execute(sql: "DELETE FROM attempt") }
        var bodies: [String] = []
        for form in forms {
            bodies.append(try await lab.send(form).body)
            bodies.append(try await lab.get("/scene.svg").body)
        }
        for line in [":status", ":scene", ":text 1", ":give-up"] {
            bodies.append(try await lab.send(["do": "line", "line": line]).body)
        }
        bodies.append(try await lab.get("?step=1").body)
        bodies.append(try await lab.managed.get(lab.examPath, as: lab.learner).body)
        return bodies.map {
            $0.replacing(/attempt=\d+|data-seconds="\d+"|\d+(:\d\d)+ left|\d+ min(utes)? left/, with: "")
        }
    }

    private func expectSame(_ right: [String], _ wrong: [String], apartFrom answers: [(String, String)]) {
        for (right, wrong) in zip(right, wrong) {
            let lines = [right, wrong].map { body in
                answers.reduce(body) { $0.replacing($1.1, with: $1.0) }.split(separator: "\n")
            }
            #expect(Array(lines[0].difference(from: lines[1])).isEmpty)
        }
    }

    @Test func aRightAndAWrongAnswerGetTheSameResponses() async throws {
        func forms(_ first: String, _ second: String, _ third: String) -> [[String: String]] {
            [
                ["do": "answer", "number": "1", "value": first], ["do": "answer", "number": "2"],
                ["do": "answer", "number": "2", "value": second], ["do": "code", "code": Self.rightQuery],
                ["do": "line", "line": Self.pear], ["do": "check"], ["do": "next"],
                ["do": "answer", "number": "1", "value": third],
                ["do": "line", "line": #"db.items.insertOne({ _id: "plum" })"#], ["do": "check"],
            ]
        }
        let right = try await responses(to: forms("apple", "1.50000", "2.00000"))
        #expect(try lab.grade() == "63 of 63")
        let wrong = try await responses(to: forms("lemon", "7.70000", "9.90000"))
        #expect(try lab.grade() == "44 of 63")
        expectSame(right, wrong, apartFrom: [("apple", "lemon"), ("1.50000", "7.70000"), ("2.00000", "9.90000")])
        #expect(!right.joined().contains("secret-"))
    }

    @Test func withoutACheckARightAndAWrongCommandDifferOnlyInTheirReplies() async throws {
        func forms(_ fruit: String, _ query: String) -> [[String: String]] {
            [["do": "line", "line": "db.items.insertOne({ _id: '\(fruit)' })"], ["do": "code", "code": query]]
        }
        let right = try await responses(to: forms("pear", "db.stock.find({ size: 7.0000 })"))
        #expect(try lab.grade() == "12 of 63")
        let wrong = try await responses(to: forms("kiwi", "db.stock.find({ size: 5.0000 })"))
        #expect(try lab.grade() == "0 of 63")
        let rows = { (body: String) in
            body.replacing(/(?s)<tbody>.*?<\/tbody>|<div class="stages".*?<\/section>/, with: "")
        }
        expectSame(right.map(rows), wrong.map(rows), apartFrom: [("pear", "kiwi"), ("7.0000", "5.0000")])
    }

    @Test func checksAreLimitedAndUndoRefundsNone() async throws {
        #expect(try await lab.get().body.contains("Pears (goal: at least 1)"))
        let first = try await lab.send(["do": "check"]).body
        #expect(first.contains("There is no pear."))
        #expect(!first.contains("secret-remedy"))
        try await lab.type(Self.pear, ":check", ":undo", ":check")
        #expect(try await lab.send(["do": "check"]).status == 403)
        #expect(try await lab.send(["do": "copy"]).status == 403)
        // The task counts as it was at its best Check.
        #expect(try lab.grade() == "8 of 63")
        #expect(try attempt.status.checks == 3)
        #expect(try attempt.status.undos == 1)
        #expect(try await lab.managed.get(lab.gradePath).body.contains("3 Checks and 1 Undo"))
        try await lab.type(":next", ":check")
    }

    @Test func theLastAnswerCountsUntilItIsFinal() async throws {
        for (text, points) in [("lemon", 0), ("apple", 1), ("", 0), ("apple", 1)] {
            try await answer(1, text)
            #expect(try lab.grade() == "\(points) of 63")
        }
        #expect(try await !lab.get().body.contains("How much is it?"))
        try await answer(2, "")
        try await answer(1, "lemon")
        #expect(try await answer(2, "much").body.contains("Enter a number"))
        #expect(try await !answer(2, "7,7").body.contains("Enter a number"))
        try await answer(2, "1,5")
        #expect(try lab.grade() == "3 of 63")
        for (code, points) in [(Self.rightQuery, 7), ("db.stock.find()", 3)] {
            try await lab.send(["do": "code", "code": code])
            #expect(try lab.grade() == "\(points) of 63")
        }
        let task = try #require(try attempt.status.results?.tasks.first { $0.id == "quiz-1" })
        #expect([task.firstVerdict, task.lastVerdict] == [false, true])
        #expect(task.answer == "apple")

        try await lab.type(":next")
        try await answer(1, "2")
        try await lab.type("db.items.find()")
        try await answer(1, "3")
        #expect(try lab.grade() == "19 of 63")
        #expect(try attempt.status.steps.map(\.points) == [3, 16])
    }

    @Test(arguments: [false, true]) func nextAlwaysWorks(isSolved: Bool) async throws {
        if isSolved { try await lab.type(Self.pear) }
        #expect(try await lab.get().body.contains("Not answered: question 1, question 2 and exercise 1."))
        #expect(try await lab.send(["do": "next"]).body.contains("starts from the solved state") == !isSolved)
        try await answer(1, "0")
        try await lab.type(#"db.items.insertOne({ _id: "plum" })"#)
        #expect(try attempt.status.steps.map(\.points) == [isSolved ? 8 : 0, 32])
        #expect(try attempt.status.steps.map(\.hasEnded) == [true, false])

        // In a corrected edition the first step's verdict changes, but the second starts as it did.
        let saved = try attempt.attempt
        let lines = try store.lines(of: saved)
        let played = try lab.managed.site.labs.edition(of: AssignedLab.id).lab
        let corrected = try AssignedLab(Self.text.replacing("pears >= 1", with: isSolved ? "pears >= 2" : "pears >= 0"))
            .managed.site.labs.edition(of: AssignedLab.id)
        let regraded = try RegradedJournal(saved.header, lines, from: played, in: corrected.lab, logic: corrected.logic)
        #expect(regraded.status.steps.map(\.points) == [isSolved ? 0 : 8, 32])

        // A later release keeps the recorded points.
        var earlier = saved.header
        earlier.behaviour -= 1
        #expect(try Replay.session(played, header: earlier, lines: lines).points == (isSolved ? 40 : 32))
        #expect(try Replay.session(corrected.lab, header: earlier, lines: lines).points == (isSolved ? 40 : 32))
    }

    @Test(arguments: ["check", "next", "end"]) func anEditorThatWasNeverRunCounts(at action: String) async throws {
        #expect(try await saveDraft(Self.rightQuery) == 200)
        #expect(try await lab.get().body.contains(LabAddress.encoded(Self.rightQuery)))
        #expect(try lab.managed.classes.unrunEditors(now: WallTime.now()).isEmpty)
        if action != "end" { try await lab.send(["do": action]) }
        try await endAndRunEditors()
        #expect(try lab.grade() == "4 of 63")
        #expect(try await saveDraft("db.stock.find()") == 403)
        #expect(try await lab.managed.get(lab.gradePath).body.contains("An input was refused"))
    }

    @Test(arguments: [("db.stock.find({", 1, 4), ("db.stock.find({})", 0, 4), ("db.stock.find({})", 1, 0)])
    func aDraftReplacesARunUnlessItIsOlderOrHasAnError(code: String, inputs: Int, points: Int) async throws {
        try await lab.send(["do": "code", "code": Self.rightQuery])
        try await saveDraft(code, inputs: inputs)
        try await endAndRunEditors()
        #expect(try lab.grade() == "\(points) of 63")
    }

    @Test func aDraftWithAnErrorIsKeptForAReopenedSitting() async throws {
        try await saveDraft("db.stock.find({")
        try await endAndRunEditors()
        let kept = try store.read { try String.fetchAll($0, sql: "SELECT text FROM code_draft") }
        #expect(kept == ["db.stock.find({"])
    }

    private func endAndRunEditors() async throws {
        try lab.endExamTime()
        for editors in try lab.managed.classes.unrunEditors(now: WallTime.now()) {
            try store.runCodeDrafts(ofAttempt: editors.attempt)
        }
        #expect(try lab.managed.classes.unrunEditors(now: WallTime.now()).isEmpty)
    }

    @Test func theReleaseShowsPointsAndVerdictsButChangesNothing() async throws {
        try await answer(1, "lemon")
        try await lab.type(Self.pear)
        try lab.assign(.exam) { $0.due = WallTime.now() }
        try lab.endExamTime()
        for path in ["/", "/courses/vaults", lab.examPath] {
            #expect(try await !lab.managed.get(path, as: lab.learner).body.contains(/\b8( of |\/)63/), "\(path)")
        }
        #expect(try await lab.get("/submission").status == 403)
        try lab.assign(.exam) { $0.solutions = .open }
        #expect(try await lab.managed.get(lab.examPath, as: lab.learner).body.contains("8 of 63"))
        let review = try await lab.get().body
        for text in ["Incorrect.", "Step 1: 8 of 15 points", "secret-explanation", "<strong>apple</strong>"] {
            #expect(review.contains(text), "\(text)")
        }
        #expect(try await answer(1, "apple").status == 403)
    }

    @Test func aFileWithDeferredScoringIsNotAccepted() throws {
        let edition = try lab.managed.site.labs.edition(of: AssignedLab.id)
        var identity = SessionIdentity(lab: AssignedLab.id, learner: "Learner 07")
        identity.scoring = .deferred
        let bytes = try Array(Submission.text(of: Session(edition.lab, identity: identity)).utf8)
        let grading = Grading(bytes) { _ in [GradingEdition(edition, source: "")] }
        #expect(grading.verification.reason?.contains("scored as an exam") == true)
    }
}
