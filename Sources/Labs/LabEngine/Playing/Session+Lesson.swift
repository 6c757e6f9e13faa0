import LabFormat

extension Session {
    /// Plays the current step in the order of its cards, and returns the effects of each `shell` block's commands.
    /// It stops after the last of those blocks.
    ///
    /// - Parameter solvesTasks: Whether to run the default try, and the first solution where a task is still open.
    package func playLesson(solvesTasks: Bool) -> [[[Effect]]] {
        var lesson = Lesson(self)
        var blocks: [[[Effect]]] = []
        var checks = 0
        for node in step.shownNodes where blocks.count < step.shells.count {
            switch node {
            case .shell: blocks.append(lesson.play(node))
            case .check where solvesTasks:
                checks += 1
                lesson.solve(["check-\(checks)"])
            case .form: break
            case .controls, .exercise: if solvesTasks { lesson.play(node) }
            default: lesson.play(node)
            }
        }
        return blocks
    }

    /// The session as it entered its step. Unlike a restart, this also undoes answers and journal lines, so it is
    /// only for work that is not graded.
    package var rewound: Session {
        var start = self
        start.journal = Journal(header: journal.header)
        let earlier = journal.lines.prefix { $0.record.step < stepNumber }.count
        for line in journal.lines.prefix(current == 0 ? 0 : earlier + 1) { start.journal.append(line) }
        start.state = stepStart
        start.undoHistory = UndoHistory()
        start.externalRun = ExternalRun()
        start.exercises.results = [:]
        start.exercises.lastRun = nil
        start.records[current] = StepRecord(step)
        start.records[current].alert = records[current].alert
        start.records[current].pars = records[current].pars
        return start
    }

    /// A new session with the same values that has just entered a step, after the solutions of those before it.
    package func reopened(atStep number: Int) throws(SessionError) -> Session {
        guard plan.steps[number: number] != nil else {
            throw .noStep(lab: plan.lab.id, step: number, of: plan.steps.count)
        }
        var session =
            stepNumber == 1
            ? rewound
            : try Session(
                plan.lab, enhancements: plan.enhancements + plan.otherEnhancements, identity: identity, mode: plan.mode,
                header: journal.header)
        try session.solveSteps(before: number)
        return session
    }
}
