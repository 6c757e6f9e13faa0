extension StepProof {
    /// Whether the step is left to the learner: somebody who reveals every blank and runs the shown commands in order, but
    /// decides nothing, must not get everything but the questions right.
    func shownCommandsOnly() -> ProofResult {
        var session = entry
        session.playEach(step.quizzes.filter(\.predict).map(Move.answer))
        for node in step.nodes {
            switch node {
            case .fill(let fill): session.playEach(fill.blanks.map(Move.fill))
            case .shell(let shell):
                session.playEach(shell.blanks.map(Move.fill))
                for command in shell.commands { _ = session.handle(.runShown(command.number)) }
            default: break
            }
        }
        let tasks = session.verdictsOfCheck().filter { $0.part != .quiz && $0.part != .goal }
        // Without other tasks, trying one option after the other passes the step.
        let hasOnlyChoices = step.quizzes.allSatisfy { if case .options = $0.response { true } else { false } }
        let passes = tasks.isEmpty ? !step.quizzes.isEmpty && hasOnlyChoices : tasks.allSatisfy(\.holds)
        return result(
            .shownCommandsOnly, "the shown commands", line: step.line,
            failure: passes
                ? "The shown commands alone pass this step, and an earlier step is already fully guided. Show fewer commands, and move the rest to a `shell solution`."
                : nil)
    }
}
