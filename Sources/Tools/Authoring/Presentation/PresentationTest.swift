import LabEngine
import LabFormat

/// The part of `test --strict` that looks at what learners see: scenes, quantities, advice and answers.
struct PresentationTest: Sendable {
    let test: LabTest
    /// The case's place among those of the test.
    var caseIndex = 0

    /// A finding about an answer must hold for this many learners.
    private static let learners = TestLearners.minCount

    private var lab: Lab { test.source.lab }

    /// Stops at a solution that does not pass, which the other parts report.
    func results() -> [ProofResult] {
        var results: [ProofResult] = []
        var others = (2...Self.learners).map { OtherLearner(number: $0) }
        var next = session(ofLearner: 1)
        while let session = next {
            let walk = StepWalk(entering: session)
            next = walk.next
            guard test.options.step.map({ lab.steps[$0 - 1].line == walk.step.line }) ?? true else { continue }
            results += walk.sceneResults + walk.typedQuestions.map { leak(of: $0, in: walk, &others) }
            results += walk.typedQuestions.compactMap { constantAnswer(to: $0, in: walk, &others) }
            if test.options.step != nil { break }
        }
        return results
    }

    /// Another seed, which is played only as far as needed to confirm a finding.
    private struct OtherLearner {
        let number: Int
        var walk: StepWalk?
    }

    private func leak(of quiz: QuizPlan, in walk: StepWalk, _ others: inout [OtherLearner]) -> ProofResult {
        var candidates = walk.sightings(of: quiz).map { [$0] }
        for index in others.indices where !candidates.isEmpty {
            let other = advance(&others[index], to: walk.step.number)
            let sightings = other.map { $0.sightings(of: $0.step.quizzes[quiz.number - 1]) } ?? []
            candidates = candidates.compactMap { known in
                sightings.first { $0.place == known[0].place }.map { known + [$0] }
            }
        }
        let leaks = candidates.filter(Sighting.isLeak).map { $0[0] }
        let free = leaks.first { $0.place.source != FreeText.feedback }
        let failure = (free ?? leaks.first).map { leak in
            "The answer \(leak.answer) appears in \(leak.place.source) \(leak.place.when): \"\(leak.text)\". "
                + "Ask for a prediction or a reason instead, or do not show it."
        }
        let found = result(.leak, on: quiz, in: walk, failure: failure)
        return free == nil ? found.asWarning : found
    }

    /// Warns about a computed answer that earns points and that learners can copy from each other.
    private func constantAnswer(to quiz: QuizPlan, in walk: StepWalk, _ others: inout [OtherLearner]) -> ProofResult? {
        guard quiz.hasComputedAnswer, quiz.points > 0, let answer = walk.solved.rightAnswers(to: quiz).first else {
            return nil
        }
        for index in others.indices {
            guard let other = advance(&others[index], to: walk.step.number),
                other.solved.rightAnswers(to: other.step.quizzes[quiz.number - 1]) == [answer]
            else { return nil }
        }
        let message =
            "The answer is \(answer) for all \(Self.learners) seeds that were tried, so learners can copy it. "
            + "Make it depend on a variable."
        return result(.value, on: quiz, in: walk, failure: message).asWarning
    }

    private func result(_ kind: ProofResult.Kind, on quiz: QuizPlan, in walk: StepWalk, failure: String?) -> ProofResult
    {
        let step = lab.steps.first { $0.line == walk.step.line }
        let line = step?.quizzes(inCase: walk.entry.session.plan.labCase?.id)[quiz.number - 1].line
        return ProofResult(
            kind, "question \(quiz.number)", in: walk.entry.session, line: line ?? walk.step.line, failure: failure)
    }

    /// Nil if the learner's solutions do not lead to the step.
    private func advance(_ learner: inout OtherLearner, to step: Int) -> StepWalk? {
        if learner.walk?.step.number == step { return learner.walk }
        guard var session = learner.walk?.next ?? session(ofLearner: learner.number),
            (try? session.solveSteps(before: step)) != nil
        else { return nil }
        learner.walk = StepWalk(entering: session)
        return learner.walk
    }

    private func session(ofLearner number: Int) -> Session? {
        try? test.learners[caseIndex].session(of: number - 1, in: lab.primaryMode)
    }
}
