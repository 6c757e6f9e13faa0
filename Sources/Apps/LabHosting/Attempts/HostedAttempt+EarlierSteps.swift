import LabEngine
import LabFormat

extension HostedAttempt {
    /// The attempt as the learner left an earlier step. Nil for any other step, or if the server is too busy.
    ///
    /// It is replayed when it is asked for, because keeping the sandbox of every step would take too much memory.
    package func end(ofStep number: Int?, in live: LiveAttempt) async -> LiveAttempt? {
        guard let number, (1..<live.session.stepNumber).contains(number) else { return nil }
        if let known: LiveAttempt = live.earlierStepCache.current(), known.session.stepNumber == number {
            return known.visible(within: key.limits)
        }
        guard !host.isOverloaded, let end = try? await rerun({ try? Self.replay(live.session, through: number) }) else {
            return nil
        }
        live.earlierStepCache.set(end)
        return end.visible(within: key.limits)
    }

    private static func replay(_ session: Session, through step: Int) throws -> LiveAttempt {
        let edition = LabEdition(lab: session.plan.lab, enhancements: session.plan.enhancements)
        var cursor = try Replay.Cursor(edition, header: session.journal.header)
        for line in session.journal.lines.prefix(while: { $0.record.step <= step }) { _ = try cursor.play(line) }
        return LiveAttempt(cursor.session)
    }
}
