import LabFormat
import LabShell

extension Session {
    /// The moves of the current step's first solution.
    package var demonstration: [Move] { step.moves(step.solutions.first) }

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
