import LabFormat

/// What is withheld until the learner has given the right answer.
extension Session {
    /// The numbers of a step's questions that are hidden, because the one before them is still open.
    package func waitingQuizzes(inStep number: Int) -> [Int] {
        if isDeferred {
            return zip(plan.steps[number - 1].quizzes, records[number - 1].quizzes).dropFirst()
                .compactMap { quiz, record in quiz.waits && !record.deferred.isOpened ? quiz.number : nil }
        }
        guard plan.mode != .demo, !hasPassed(step: number) else { return [] }
        return zip(plan.steps[number - 1].quizzes.dropFirst(), answers(ofStep: number))
            .compactMap { quiz, previous in quiz.waits && previous != .right ? quiz.number : nil }
    }

    /// Whether the learner has named the cause of their case, or has been shown it.
    package var knowsCause: Bool {
        guard plan.labCase != nil, !ignoresDiagnosis, !isDeferred else { return false }
        return zip(plan.lab.steps(in: plan.mode), records).contains { step, record in
            guard step.hasAnswerOfCase else { return false }
            let answers = zip(step.questions, record.quizzes).filter { $0.0[0].asksForCause }.map(\.1.state)
            let isNamed = !answers.isEmpty && answers.allSatisfy { $0 == .right }
            let sawSolution = record.score.solutionRevealed && step.solutions.contains { !$0.cases.isEmpty }
            return isNamed || sawSolution || allowsSolutions && record.debrief != nil
        }
    }
}
