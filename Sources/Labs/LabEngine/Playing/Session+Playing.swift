import LabFormat
import LabShell

extension Session {
    /// The moves of the current step's first solution, for a demonstration.
    package var demonstration: [Move] {
        var moves = step.moves(step.solutions.first)
        let isCommand = { (move: Move) in if case .command = move { true } else { false } }
        // The viewer sees a function in the editor.
        guard plan.mode == .demo, let exercise = step.functionExercise,
            let code = step.solutions.first.flatMap(exercise.code),
            let first = moves.firstIndex(where: isCommand)
        else { return moves }
        moves[first] = .exercise(exercise.number, code)
        return moves.filter { !isCommand($0) }
    }

    /// The next input of a demonstration, which plays the moves of each step, checks it and continues.
    ///
    /// Nil at its end, and in every other mode, where playing the solution would earn points.
    package var nextDemonstrated: Input? {
        guard plan.mode == .demo else { return nil }
        let entering = stepNumber > 1 ? 1 : 0
        let played = journal.lines.count { $0.record.step == stepNumber && !$0.input.isExternal } - entering
        if let input = demonstration.dropFirst(played).lazy.compactMap(input).first { return input }
        if !hasPassed(step: stepNumber) { return .check }
        return stepNumber < plan.steps.count ? .next : nil
    }

    /// The input for a move; nil if the sandbox cannot give its value yet.
    package func input(for move: Move) -> Input? {
        switch move {
        case .command(let text): .command(text)
        case .exercise(let number, let code): .exercise(number, code)
        case .fill(let blank): answer(to: blank).map { .fill(blank.number, $0) }
        case .answer(let quiz): rightAnswer(to: quiz).map { .answer(quiz.number, $0) }
        }
    }

    /// Plays a route as one input, so that a single undo reverts it.
    mutating func play(_ route: Route?, spectator: Spectator? = nil) -> [Effect] {
        let depth = undoHistory.count
        var effects: [Effect] = []
        for move in step.moves(route) {
            if case .answer(let quiz) = move {
                if !isAnswered(quiz: quiz.number) { effects += answerRight(quiz) }
                continue
            }
            guard let input = input(for: move) else { continue }
            if case .command(let text) = input { effects.append(.echo(text)) }
            effects += perform(input, spectator: spectator)
        }
        undoHistory.merge(downTo: depth, as: "the solution")
        return effects
    }
}
