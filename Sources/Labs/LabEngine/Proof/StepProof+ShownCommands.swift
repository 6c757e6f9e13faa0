extension StepProof {
    /// Whether the step is left to the learner: revealing every blank and running the shown commands must not pass it.
    ///
    /// A step with a question always is, because commands do not answer it.
    func shownCommandsOnly() -> ProofResult {
        result(
            .shownCommandsOnly, "the shown commands", line: step.line,
            failure: step.quizzes.isEmpty && shownCommandsSolveTasks
                ? "The shown commands alone pass this step, and an earlier step is already fully guided. Show fewer commands, and move the rest to a `shell solution`."
                : nil)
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
            default: break
            }
        }
        let tasks = session.verdictsOfCheck().filter { $0.part != .quiz && $0.part != .goal }
        return !tasks.isEmpty && tasks.allSatisfy(\.holds)
    }
}
