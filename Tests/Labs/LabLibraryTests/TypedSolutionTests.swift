import Foundation
import LabEngine
import LabFormat
import LabLibrary
import Testing

/// Provides the lines that `Tests/EndToEnd/release/record.py` types into a released program. No command prints them,
/// because a demonstration uses other values than graded work.
@Suite struct TypedSolutionTests {
    /// A JSON file that lists attempts. The test adds their lines.
    private static let file = ProcessInfo.processInfo.environment["SHARDLAB_TYPED_SOLUTIONS"]

    private struct Attempt: Codable {
        let lab: String
        let learner: String
        var lines: [String]?
    }

    @Test func solutionPassesEveryStep() throws {
        guard let file = Self.file.map({ URL(filePath: $0) }) else {
            _ = try solved(Attempt(lab: "scale-up/overview", learner: "typist"))
            return
        }
        let attempts = try JSONDecoder().decode([Attempt].self, from: Data(contentsOf: file))
        try JSONEncoder().encode(attempts.map(solved)).write(to: file)
    }

    private func solved(_ attempt: Attempt) throws -> Attempt {
        let edition = try PlayableLab.edition(LabSearchPath.bundled.texts(of: attempt.lab))
        let identity = SessionIdentity(lab: attempt.lab, learner: attempt.learner)
        var session = try Session(edition.lab, enhancements: edition.enhancements, identity: identity, mode: .lab)
        var lines: [String] = []
        func type(_ input: Input) {
            lines.append(input.line(isOnlyQuestion: session.step.quizzes.count == 1))
            _ = session.handle(input)
        }
        for _ in session.plan.steps {
            for move in session.demonstration { type(try #require(session.input(for: move))) }
            type(.check)
            if !session.isFinished { type(.next) }
        }
        #expect(session.passedSteps == session.plan.steps.count, "\(attempt.lab)")
        return Attempt(lab: attempt.lab, learner: attempt.learner, lines: lines)
    }
}
