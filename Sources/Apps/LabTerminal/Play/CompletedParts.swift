import LabEngine

/// Which parts of the current step held at its last check.
enum CompletedParts {
    static func titles(of verdicts: [Verdict]) -> Set<String> {
        Set(verdicts.filter(\.holds).map(\.title))
    }

    /// Read from the journal, for a resumed session.
    static func titles(in session: Session) -> Set<String> {
        let last = session.journal.lines.last { $0.record.step == session.stepNumber && $0.record.verdicts != nil }
        return Set((last?.record.verdicts ?? []).filter(\.holds).map(\.title))
    }
}
