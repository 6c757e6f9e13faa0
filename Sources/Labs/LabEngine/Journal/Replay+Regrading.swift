package import LabFormat

extension Replay {
    /// Runs a journal's inputs in another edition of its lab, and records their results there. Each input keeps its
    /// time, its step and the rules of its behaviour.
    ///
    /// The replay ends early at a step that cannot be entered any more.
    ///
    /// - Parameter header: The journal's header, with the hashes of the new edition.
    package static func regraded(
        in lab: Lab, header: JournalHeader, lines: [JournalLine], watch: (Session, ReplayEvent) -> Void = { _, _ in }
    ) throws(ReplayError) -> Session {
        if let later = Journal.behaviours(header, lines).first(where: { $0 > Behaviour.current }) {
            throw .laterBehaviour(journal: later, engine: Behaviour.current)
        }
        var session: Session = try begin(lab, [], header)
        watch(session, .begun)
        for line in lines {
            guard let effects = session.regrade(line) else { continue }
            guard let recorded = session.journal.lines.last, session.stepNumber == line.record.step else { break }
            watch(session, .done(recorded, effects))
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
        if let effects = skipIfUndone(line) { return effects }
        guard line.input == .next, line.record.step == stepNumber else { return handle(line.input, clock: line.clock) }
        // This `:next` did not leave the step when it was typed, so the inputs after it are still meant for this step.
        var trial: Session = self
        let effects: [Effect] = trial.handle(line.input, clock: line.clock)
        guard trial.stepNumber == stepNumber else { return nil }
        self = trial
        return effects
    }
}
