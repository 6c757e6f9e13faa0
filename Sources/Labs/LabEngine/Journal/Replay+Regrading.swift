package import LabFormat

extension Replay {
    /// Runs a journal's inputs in another edition of its lab, and records their results there. Each input keeps its
    /// time, its step and the rules of its behaviour.
    ///
    /// New steps without tasks are passed. The replay ends early at a step that cannot be entered any more.
    ///
    /// - Parameters:
    ///   - played: The edition of the journal. Without it, all steps are assumed to have kept their places.
    ///   - header: The journal's header, with the hashes of the new edition.
    package static func regraded(
        in lab: Lab, from played: Lab? = nil, header: JournalHeader, lines: [JournalLine],
        watch: (Session, ReplayEvent) -> Void = { _, _ in }
    ) throws(ReplayError) -> Session {
        try refuseNewer(header, lines)
        var session: Session = try begin(lab, [], header)
        watch(session, .begun)
        let mapping = StepMapping(from: played ?? lab, to: lab)
        let numbers: [Int?] = mapping.stepNumbers(in: header.mode)
        /// Returns whether the session is in this step afterwards.
        func passNewSteps(until step: Int, clock: Int64?) -> Bool {
            while case let number = session.stepNumber, number < step, session.step.isReading, !numbers.contains(number)
            {
                session.deferred?.leavesFromSolution = false
                let effects: [Effect] = session.handle(.next, clock: clock)
                guard session.stepNumber > number, let recorded = session.journal.lines.last else { return false }
                watch(session, .done(recorded, effects))
            }
            return session.stepNumber == step
        }
        guard let first = numbers.first ?? nil, passNewSteps(until: first, clock: lines.first?.clock) else {
            return session
        }
        for var line in lines {
            guard let step = numbers[number: line.record.step] ?? nil else { break }
            let before: Int = session.stepNumber
            line.input = mapping.translated(line.input, inStep: (line.record.step, step), header)
            line.record.step = step
            guard let effects = session.regrade(line) else { continue }
            guard let recorded = session.journal.lines.last, session.stepNumber == step || session.stepNumber > before
            else { break }
            watch(session, .done(recorded, effects))
            guard passNewSteps(until: step, clock: line.clock) else { break }
        }
        return session
    }
}

extension Session {
    /// Nil if the line is left out of the new journal.
    fileprivate mutating func regrade(_ line: JournalLine) -> [Effect]? {
        if case .replay(let behaviour) = line.input {
            rules = InputRules(behaviour: behaviour)
            noteReplay(clock: line.clock)
            return []
        }
        // A written answer that was refused must not replace the one that staff have graded.
        if line.input.isWrite, line.record.refused == true { return nil }
        if let effects = skipIfUndone(line) { return effects }
        deferred?.leavesFromSolution = line.record.fromSolution
        guard line.input == .next, line.record.step == stepNumber else { return handle(line.input, clock: line.clock) }
        // This `:next` did not leave the step when it was typed, so the inputs after it are still meant for this step.
        var trial: Session = self
        let effects: [Effect] = trial.handle(line.input, clock: line.clock)
        guard trial.stepNumber == stepNumber else { return nil }
        self = trial
        return effects
    }
}
