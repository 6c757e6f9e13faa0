import LabShell

/// A command that exceeded the step or memory limit was undone, so a replay need not compute it again.
///
/// The journal's word is enough for that. A line that falsely claims it gives the state of a journal without the line, and
/// its record is compared with that state like any other.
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
        case .runShown: return [.error(.undoneEarlier, source: "")]
        default: return nil
        }
    }
}

extension Effect {
    var undoesInput: Bool { if case .error(let error, _) = self { error.undoesInput } else { false } }
}
