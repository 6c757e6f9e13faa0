import BSON
import LabFormat
import LabShell
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Answers and advice in the bundled labs")
struct BundledAnswersTests {
    private func start(_ id: String) throws -> Session {
        let lab = try #require(TeachingLabsTests.labs.first { $0.id == id })
        return try Session(lab, identity: SessionIdentity(lab: id, learner: "learner-1"))
    }

    private static let labsWithAnswers: [String] = TeachingLabsTests.labs.filter { lab in
        lab.steps.flatMap(\.quizzes).contains { if case .expression = $0.response { true } else { false } }
    }.map(\.id)

    @Test(
        "A computed answer is accepted as the shell prints it, and another value is not",
        arguments: sampled(["patterns/cap"], full: labsWithAnswers))
    func computed(_ id: String) throws {
        let lab = try #require(TeachingLabsTests.labs.first { $0.id == id })
        for learners in LabTest(LabEdition(lab: lab, enhancements: [])).learners {
            try answerQuestions(from: learners.session(of: 0, in: .lab))
        }
    }

    private func answerQuestions(from start: Session) throws {
        var session: Session = start
        for step in session.plan.steps {
            for quiz in step.quizzes {
                guard case .expression(let source, let within) = quiz.response else { continue }
                try session.solveSteps(before: step.number)
                if !session.hasPassed(step: step.number) { try session.solveStep() }
                let isNumber = session.evaluator.value(source)?.isNumber == true
                let other = "(\(source)) + \(isNumber ? String((within ?? 0) + 0.01) : "'0'")"
                // Inside an array, the shell prints a string with its quotes.
                let element = String(session.printed("[\(source)]").dropFirst().dropLast())
                for (text, isRight) in [
                    (session.printed(source), true), (element, true), (session.printed(other), false),
                ] {
                    var copy = session
                    copy.records[copy.current].quizzes[quiz.number - 1] = QuizRecord()
                    copy.type(.answer(quiz.number, text.trimmed))
                    _ = copy.settlePredictions(atCheckWith: [])
                    let record = copy.records[copy.current].quizzes[quiz.number - 1]
                    #expect(record.tried && record.wrongTries == (isRight ? 0 : 1), "\(quiz.ask) \(text)")
                    #expect(copy.isAnswered(quiz: quiz.number) == (isRight || quiz.predict))
                }
            }
        }
    }

    @Test("Advice tells wrong routes from a queue that is still draining")
    func correctedRoutes() throws {
        var session = try start("patterns/load-balancing")
        try session.solveSteps(before: 2)
        for (reports, pages) in [("front", "back"), ("back", "front")] {
            let routes = "[{ path: report, to: '\(reports)' }, { to: '\(pages)' }]"
            session.type(.command("traffic.configure('edge', { layer: 7, routes: \(routes) }); wait('3m')"))
            let advice = session.verdictsOfCheck().flatMap(\.reasons).compactMap(\.message).map(ProseLiteral.unquoted)
            #expect(Set(advice.map { $0.contains("Your routes are right") }) == [reports == "back"], "\(advice)")
        }
    }

    @Test("Advice on a stalled removal names the next obstacle", .slow)
    func stalledRemoval() throws {
        var session: Session = try start("mongodb/removing-a-shard")
        try session.solveSteps(before: 4)
        for (command, expected) in [
            ("wait('1s')", "is not draining"),
            ("db.adminCommand({ removeShard: second })", "ignores one collection"),
            ("sh.enableBalancing('post.scans')", "needs more time"),
            ("wait('2m')", "skips the last chunk"),
            ("db.scans.createIndex({ gate: 1, parcel: 1 })", "skips the last chunk"),
            ("db.adminCommand({ refineCollectionShardKey: 'post.scans', key: { gate: 1, parcel: 1 } })", "more time"),
            ("wait('2m')", "still holds billing.invoices and post.rates"),
            ("sh.moveCollection('billing.invoices', 'shard-01')", "still holds post.rates"),
            ("sh.moveCollection('post.rates', 'shard-01')", "primary shard of billing"),
            ("db.adminCommand({ movePrimary: 'billing', to: 'shard-01' })", "once more"),
        ] {
            session.type(.command(command))
            let advice = session.verdictsOfCheck().flatMap(\.reasons).compactMap(\.message).map(ProseLiteral.unquoted)
            #expect(advice.first?.contains(expected) == true, "\(command): \(advice)")
        }
    }
}

extension Session {
    /// What the shell prints for one of the lab's expressions.
    func printed(_ expression: String) -> String {
        var (shell, sandbox) = (state.checker, state.sandbox)
        return shell.run("(\(expression))", on: &sandbox, start: stepStart.sandbox).text
    }
}
