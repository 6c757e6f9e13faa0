import Classroom
import Foundation
import LabFormat
import LabHosting
import LabLibrary
import Storage
import TestSupport
import Testing

@testable import LabEngine
@testable import LabServer

@Suite("Every bundled lab works as an exam")
struct BundledExamTests {
    private static let ids: [String] = sampled(
        ["puzzles/votes"], full: LabSearchPath(from: URL(filePath: "/")).ids())

    /// The solutions earn as much as in homework without a Check, and wrong answers to quizzes change no page.
    @Test(arguments: ids) func rightAndWrongAnswersGiveTheSamePages(id: String) async throws {
        let midterm = try await Midterm(labs: [id], listsShippedLabs: true)
        try await midterm.start()
        let labs = midterm.site.site.labs
        var visitor = Visitor(person: midterm.learner.person, isOwner: false)
        visitor.access = try midterm.site.classes.access(of: visitor.person.learner, to: id, in: labs.library)
        let lab = try labs.edition(of: id).lab
        var identity = SessionIdentity(lab: id, learner: "Learner 07")
        var homework = try Session(lab, identity: identity, mode: lab.defaultMode(in: nil))
        identity.scoring = .deferred
        var right = LiveAttempt(try Session(lab, identity: identity, mode: homework.plan.mode))
        var wrong = right

        func page(_ live: LiveAttempt) -> [Substring] {
            LabPage(live: live, address: LabAddress(lab: id), visitor: visitor).markup().split(separator: "\n")
                .filter { !$0.contains("name=\"value\"") && !$0.contains("id=\"choice-") && !$0.contains("countdown") }
        }
        func play(_ input: Input, or other: Input? = nil) throws {
            right = try right.continued(with: TypedInput(input))
            wrong = try wrong.continued(with: TypedInput(other ?? input))
            #expect(Array(page(right).difference(from: page(wrong))).isEmpty, "\(input)")
        }
        for step in homework.plan.steps {
            for move in homework.demonstration {
                guard let input = homework.input(for: move) else { continue }
                _ = homework.handle(input)
                guard case .answer(let quiz) = move else {
                    try play(input)
                    continue
                }
                if right.session.waitingQuizzes(inStep: step.number).contains(quiz.number) {
                    try play(.answer(quiz.number, ""))
                }
                let option = quiz.rightOptions == [1] ? "2" : "1"
                try play(input, or: .answer(quiz.number, quiz.rightOptions.isEmpty ? "-98765" : option))
            }
            if !step.isReading { _ = homework.handle(.check) }
            #expect(right.session.points == homework.points, "step \(step.number)")
            try play(.check)
            _ = homework.handle(.next)
            try play(.next)
        }
        #expect(right.session.points == homework.points)
        #expect(
            wrong.session.points == homework.points - homework.plan.steps.flatMap(\.quizzes).map(\.points).reduce(0, +))
        let journal = right.session.journal
        #expect(
            try Replay.session(lab, header: journal.header, lines: journal.lines, explains: false).points
                == homework.points)
    }
}
