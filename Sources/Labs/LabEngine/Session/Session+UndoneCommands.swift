import LabShell

/// A command that exceeded the step or memory limit was undone, so a replay need not compute it again.
///
/// The journal can be trusted on this: a line that falsely claims it leaves the state unchanged, and its record is
/// compared with that state like any other.
extension Session {
    /// Appends the line of an undone command without running it; nil for any other line.
    mutating func skipIfUndone(_ line: JournalLine) -> [Effect]? {
        guard let effects = line.effectsIfUndone, journal.refusal(of: line.input) == nil else { return nil }
        externalRun = ExternalRun()
        journal.append(line.input, at: state.now, clock: line.clock, record: record(of: effects))
        return effects
    }
}

extension JournalLine {
    /// What a replay shows for a command that was undone; nil for any other line.
    var effectsIfUndone: [Effect]? {
        guard record.undone == true else { return nil }
        switch input {
        case .command(let text): return [.error(.undoneEarlier, source: text)]
        case .runShown, .runTry: return [.error(.undoneEarlier, source: "")]
        default: return nil
        }
    }
}

extension Effect {
    var undoesInput: Bool { if case .error(let error, _) = self { error.undoesInput } else { false } }
}
