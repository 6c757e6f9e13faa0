extension StepProof {
    /// Tests that the step is not fully guided: revealing every blank and running the shown commands must not pass it.
    ///
    /// A step with a question is never fully guided, because commands do not answer it. Predictions never block a step,
    /// but earlier releases counted them as questions, so a step with one gets only a warning.
    func shownCommandsOnly() -> ProofResult {
        let found = result(
            .shownCommandsOnly, "the shown commands", line: step.line,
            failure: step.quizzes.allSatisfy(\.predict) && shownCommandsSolveTasks
                ? "The shown commands alone pass this step, and another step is already fully guided. Show fewer commands, and move the rest to a `shell solution`."
                : nil)
        return step.quizzes.isEmpty ? found : found.asWarning
    }

    /// Whether the step has checks or files, and the shown commands with their blanks revealed get all of them right.
    var shownCommandsSolveTasks: Bool {
        var session = entry
        session.playEach(step.quizzes.filter(\.predict).map(Move.answer))
        for node in step.nodes {
            switch node {
            case .fill(let fill): session.playEach(fill.blanks.map(Move.fill))
            case .shell(let shell):
                session.playEach(shell.blanks.map(Move.fill))
                for command in shell.commands { _ = session.handle(.runShown(command.number)) }
            case .controls: _ = session.handle(.runTry(""))
            default: break
            }
        }
        let tasks = session.verdictsOfCheck().filter { $0.part != .quiz && $0.part != .goal }
        return !tasks.isEmpty && tasks.allSatisfy(\.holds)
    }
}
