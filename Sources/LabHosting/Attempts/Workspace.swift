package import LabEngine
package import LabScenes
import SimKernel

/// A session with its recent shell history and last wait: the learner's own, or a copy to try things on.
///
/// It is immutable, and a class so that passing it around does not copy the session.
package final class Workspace: Sendable {
    package let session: Session
    /// The most recent inputs of the current step, with their output.
    package let exchanges: [Exchange]
    /// The last input of the current step that let time pass or ran a fork.
    package let playable: Playable?

    init(_ session: Session, exchanges: [Exchange] = [], playable: Playable? = nil) {
        self.session = session
        self.exchanges = exchanges
        self.playable = playable
    }

    /// Nil if the lines do not replay.
    convenience init?(_ start: Session, replaying lines: [JournalLine]) {
        var (session, exchanges) = (start, [Exchange]())
        for line in lines {
            guard let effects = try? Replay.play(line, in: &session) else { return nil }
            exchanges.record(.done(line, effects), in: session)
        }
        self.init(session, exchanges: exchanges)
    }

    /// A replay keeps no `playable`, but a page from before it may still ask for the playback. This replays again.
    func replayedPlayable() -> Playable? {
        let lines = session.journal.lines
        let candidate = exchanges.reversed().prefix { !$0.effects.hasUndone }.first { exchange in
            let line = lines[exchange.number - 1]
            let hasWaited = line.record.now.inSeconds - line.at.inSeconds >= Playable.minSeconds
            return line.record.refused != true && (hasWaited || exchange.command.contains("fork"))
        }
        let edition = LabEdition(lab: session.plan.lab, enhancements: session.plan.enhancements)
        guard let number = candidate?.number, var cursor = try? Replay.Cursor(edition, header: session.journal.header),
            lines[..<(number - 1)].allSatisfy({ (try? cursor.play($0)) != nil })
        else { return nil }
        var before = cursor.session
        return Playable.handle(lines[number - 1].input, in: &before).playable
    }

    /// The workspace after an input.
    ///
    /// - Throws: `HostingError.refused` if the input is not recorded: it is too long, or the journal is full.
    func handling(_ typed: TypedInput, clock: Int64?) throws(HostingError) -> Workspace {
        var next = session
        let (effects, newPlayable) = Playable.handle(typed.input, in: &next, clock: clock)
        let number = next.journal.lines.count
        guard number > session.journal.lines.count else {
            let texts = effects.compactMap { if case .refused(let refusal) = $0 { refusal.message } else { nil } }
            throw .refused(texts.joined(separator: " "))
        }
        var exchanges = exchanges
        exchanges.record(Exchange(number: number, text: typed.text, effects: effects))
        let isOutdated = next.stepNumber != session.stepNumber || effects.hasUndone
        return Workspace(next, exchanges: exchanges, playable: newPlayable ?? (isOutdated ? nil : playable))
    }

    var hasRefusedLastInput: Bool { session.journal.lines.last?.record.refused == true }

    /// Estimated.
    var heldBytes: Int { session.heldBytes + exchanges.reduce(0) { $0 + $1.heldBytes } }
}

extension [Effect] {
    fileprivate var hasUndone: Bool { contains { if case .undone = $0 { true } else { false } } }
}
