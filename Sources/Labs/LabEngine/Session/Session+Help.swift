import LabFormat
import LabShell

extension Session {
    /// The points that hints, the solution and wrong answers have put out of reach in the current step. Giving up
    /// shows the solution, so it costs the same.
    package var deduction: Int {
        let record = records[current]
        var score = record.score
        if record.isGivenUp { score.revealSolution() }
        let lost = zip(step.quizzes, record.quizzes).reduce(0) { $0 + $1.0.points - $1.1.value(of: $1.0.points) }
        let maximum = points(ofStep: stepNumber).of
        return max(maximum - score.attainablePoints(of: maximum - lost), 0)
    }

    /// The step's next hint. Those of solved exercises come last.
    mutating func hint() -> [Effect] {
        let shown = records[current].hintsShown.count
        guard shown < step.hints.count else {
            return [.refused(shown == 0 ? "This step has no hints." : "There are no more hints.", .showSolution)]
        }
        let price = nextHintCost
        let cost = records[current].score.charge(price)
        let unseen = step.hints.indices.filter { !records[current].hintsShown.contains($0) }
        let start = openExercise > 1 ? step.exercises[openExercise - 1].block.line : 0
        let index = unseen.first { start > 0 && writtenStep?.hints[$0].line ?? 0 > start } ?? unseen[0]
        records[current].hintsShown.append(index)
        return [
            .hint(number: shown + 1, of: step.hints.count, text: step.hints[index], cost: cost),
            .points(points(ofStep: stepNumber)),
        ]
    }

    /// A step's hints together cost at most half of its points, rounded down.
    var nextHintCost: Int {
        let price = Costs(plan.mode).hint
        guard rules.capsHints else { return price }
        return min(price, max(0, step.points / 2 - price * records[current].hintsShown.count))
    }

    /// Shows a blank's answer and fills it in; showing it again is free.
    mutating func reveal(_ number: Int) -> [Effect] {
        guard let blank = step.blanks[number: number] else { return [noSuch("blank", number, of: step.blanks.count)] }
        guard let answer = answer(to: blank) else {
            return [.refused("Blank \(number) depends on earlier commands. Run them first.", nil)]
        }
        var cost = 0
        if records[current].revealed.insert(number).inserted {
            cost = records[current].score.charge(Costs(plan.mode).reveal)
        }
        let filled = state.entered[number] != answer ? fill(number, answer) : []
        return [.revealed(blank: number, answer: answer, cost: cost)] + filled + [.points(points(ofStep: stepNumber))]
    }

    /// The step's reference solutions; with `run`, the first one is played as well.
    mutating func solution(run: Bool, spectator: Spectator? = nil) -> [Effect] {
        guard !step.solutions.isEmpty || !step.quizzes.isEmpty || !step.fills.isEmpty || !step.exercises.isEmpty else {
            return [.refused("This step has nothing to solve.", .next)]
        }
        records[current].score.revealSolution()
        var effects: [Effect] = [.solution(step.shownSolutions())]
        let route: Route? = step.solutions.first
        if run, solutionStartsWithTries {
            effects += fromStartOfTries(as: "the solution") { $0.play(route, spectator: spectator) }
        } else if run {
            effects += play(route, spectator: spectator)
        }
        return effects + [.points(points(ofStep: stepNumber))]
    }
}
