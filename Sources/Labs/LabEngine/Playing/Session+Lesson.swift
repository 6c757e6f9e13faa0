extension Session {
    /// Plays the current step in the order of its cards, and returns the effects of each `shell` block's commands.
    /// It stops after the last of those blocks.
    ///
    /// - Parameter solvesTasks: Whether to run the default try, and the first solution where a task is still open.
    mutating func playLesson(solvesTasks: Bool) -> [[[Effect]]] {
        var blocks: [[[Effect]]] = []
        var solution = solvesTasks ? step.solutions.first { !$0.isOwn } : nil
        playEach(step.quizzes.filter(\.predict).map(Move.answer))
        for node in step.shownNodes where blocks.count < step.shells.count {
            switch node {
            case .shell(let shell): blocks.append(shell.solution.map { handle(.command($0)) })
            case .fill: playEach(node.moves)
            case .controls where solvesTasks: _ = handle(.runTry(""))
            case .check(let check) where solution != nil && !verdict(check, explains: false).holds:
                playEach(solution.take()?.commands.map(Move.command) ?? [])
            default: break
            }
        }
        return blocks
    }
}
