/// An action of a solution; the text it types may depend on the sandbox at that time.
package enum Move: Sendable, Hashable {
    case command(String)
    /// Fills a blank with its answer.
    case fill(OpenBlank)
    /// Answers a quiz correctly.
    case answer(QuizPlan)
    /// Runs code as the exercise with this number.
    case exercise(Int, String)
}

extension StepPlan {
    /// All moves of a route: predictions first, then files and commands in order, then the other questions.
    ///
    /// The step's own commands go block by block with the files between them. Of any other route only the commands are
    /// known, so files before the step's first command are filled first, the others last.
    package func moves(_ route: Route?) -> [Move] {
        var moves = quizzes.filter(\.predict).map(Move.answer)
        if let route, !route.isOwn {
            let firstShell = nodes.firstIndex(where: \.isShell) ?? nodes.endIndex
            moves += nodes[..<firstShell].filter(\.isFill).flatMap(\.moves)
            moves += route.commands.map(Move.command)
            if route.isFileText, let exercise = functionExercise {
                moves.append(.exercise(exercise.number, route.text))
            }
            moves += nodes[firstShell...].filter(\.isFill).flatMap(\.moves)
            moves += exercises.flatMap { PlannedNode.exercise($0).moves }
        } else {
            moves += nodes.flatMap(\.moves)
        }
        return moves + quizzes.filter { !$0.predict }.map(Move.answer)
    }
}

extension PlannedNode {
    fileprivate var isFill: Bool { if case .fill = self { true } else { false } }
    fileprivate var isShell: Bool { if case .shell = self { true } else { false } }

    /// The moves at the node's place in the file; questions are answered before or after all of them.
    package var moves: [Move] {
        switch self {
        case .shell(let plan): plan.solution.map(Move.command)
        case .fill(let plan): plan.blanks.map(Move.fill)
        case .exercise(let plan) where plan.isQuery: [.exercise(plan.number, plan.answer)]
        default: []
        }
    }
}
