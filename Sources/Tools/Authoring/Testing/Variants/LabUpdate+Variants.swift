import LabEngine
import LabFormat

extension LabUpdate {
    /// The blocks to add to each query exercise, by the opening line of its last block.
    static func variantBlocks(of test: LabTest) -> [Int: [String]] {
        let lab = test.source.lab
        guard var session = try? test.learners.first?.session(of: 0, in: lab.primaryMode) else { return [:] }
        var blocks: [Int: [String]] = [:]
        for step in session.plan.steps where !step.queryExercises.isEmpty {
            let number = lab.steps.firstIndex { $0.line == step.line }.map { $0 + 1 }
            guard test.options.step == nil || test.options.step == number else { continue }
            guard (try? session.solveSteps(before: step.number)) != nil else { break }
            for exercise in step.queryExercises {
                let grader = session.graderForTests(of: exercise)
                let parts = exercise.answers + exercise.wrongs + exercise.variants
                guard grader.expected.error == nil, let line = parts.map(\.line).max() else { continue }
                // The value of a variable that the answer does not use appears only by chance.
                let answer = exercise.answer.replacing("'", with: "\"")
                let variables = session.plan.variables.filter { answer.contains("\"\($0.value)\"") }
                blocks[line] = VariantSearch(grader).proposals.map { block(for: $0, variables: variables) }
            }
        }
        return blocks
    }

    /// A text that a variable has drawn differs between learners.
    private static func block(for proposal: VariantSearch.Proposal, variables: [DrawnVariable]) -> String {
        let code = variables.reduce(proposal.code) { $0.replacing("\"\($1.value)\"", with: "\"${\($1.name)}\"") }
        return "```exercise variant \"\(proposal.title.filter { !"\"`".contains($0) })\"\n\(code)\n```"
    }
}

extension Session {
    /// An exercise on the learner's sandbox is tested after the step's solution.
    func graderForTests(of exercise: ExercisePlan) -> QueryGrader {
        (exercise.usesLabData ? self : afterSolution(from: state)).grader(of: exercise)
    }
}
