import LabFormat

/// A wrong answer that a lab's author has written for a step or for one of its exercises.
package struct TypicalMistake: Sendable {
    /// Markdown.
    package let title: String
    package let code: String
    /// The number of the query exercise that it answers.
    package let exercise: Int?
    /// They start from the step's beginning, and end with the input that gives the advice.
    package let inputs: [Input]
}

extension Session {
    package var typicalMistakes: [TypicalMistake] {
        let routes = step.wrongs.map { route in
            let function = step.functionExercise.flatMap { exercise in
                exercise.code(of: route).map { [Input.exercise(exercise.number, $0)] }
            }
            let moves = step.moves(route).filter {
                switch $0 {
                case .command, .fill: true
                case .answer, .exercise: false
                }
            }
            return TypicalMistake(
                title: route.name, code: route.text, exercise: nil,
                inputs: (function ?? moves.compactMap(input)) + [.check])
        }
        return routes
            + step.queryExercises.flatMap { exercise in
                exercise.wrongs.map {
                    TypicalMistake(
                        title: $0.title, code: $0.code, exercise: exercise.number,
                        inputs: [.exercise(exercise.number, $0.code)])
                }
            }
    }

    /// What a learner reads who makes this mistake at the step's start, as Markdown. An exercise's advice is its title.
    package func advice(after mistake: TypicalMistake) -> String? {
        guard mistake.exercise == nil else { return nil }
        var session = self
        session.playEach(step.quizzes.filter(\.locksShell).map(Move.answer))
        for input in mistake.inputs.dropLast() { _ = session.handle(input) }
        for check in step.checks {
            let verdict = session.verdict(check, explains: true)
            if !verdict.holds { return verdict.reasons.first?.message ?? "Not met: \(verdict.title)." }
        }
        return nil
    }
}
