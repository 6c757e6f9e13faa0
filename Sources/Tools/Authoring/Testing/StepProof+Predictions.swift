import LabEngine
import LabFormat

extension StepProof {
    /// Tests the experiment that a prediction names, and the values in its texts.
    func predictions(after end: Session) -> [ProofResult] {
        let blocks: [QuizBlock] = block?.quizzes ?? []
        guard
            blocks.contains(where: { !$0.experiment.texts.isEmpty })
                || step.quizzes.contains(where: \.experiment.isNamed)
        else { return [] }
        let followed: Session = followingText
        return zip(step.quizzes, blocks).compactMap { quiz, block in
            problem(with: quiz, followed: followed, solved: end).map {
                result(.value, "question \(quiz.number)", line: block.line, failure: $0)
            }
        }
    }

    /// The session after the shown commands and then, if a prediction is still open, the rest of the first solution.
    private var followingText: Session {
        var session: Session = entry
        let shown: [String] = step.shells.flatMap(\.solution)
        session.playEach(step.quizzes.filter(\.locksShell).map(Move.answer) + shown.map(Move.command))
        if step.quizzes.contains(where: { $0.predict && !session.isAnswered(quiz: $0.number) }) {
            let solution: [String] = step.solutions.first?.commands ?? []
            let repeated: Int = zip(shown, solution).prefix { CommandSpelling($0) == CommandSpelling($1) }.count
            session.playEach(solution.dropFirst(repeated).map(Move.command))
        }
        return session
    }

    private func problem(with quiz: QuizPlan, followed: Session, solved: Session) -> String? {
        if entry.hasRunExperiment(of: quiz, with: nil) {
            return "`when` is already true when the step begins. Make it test the result of the experiment."
        }
        if quiz.experiment.isNamed, !followed.isAnswered(quiz: quiz.number),
            !solved.hasRunExperiment(of: quiz, with: nil)
        {
            let key: String = quiz.experiment.after == nil ? "when" : "after"
            return "Neither the shown commands nor the first solution settle this prediction. Check its `\(key)`."
        }
        for case .settled(let result) in [followed, solved].map({ $0.answers[quiz.number - 1] }) {
            if let text = ([result.actual] + result.explanations).first(where: { $0.contains(FilledText.placeholder) })
            {
                return "A {{= ...}} in this text has no value: \(ProseLiteral.unquoted(text))"
            }
        }
        return nil
    }
}
