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
    /// The last of those inputs that let time pass or ran a fork.
    package let playable: Playable?

    init(_ session: Session, exchanges: [Exchange] = [], playable: Playable? = nil) {
        self.session = session
        self.exchanges = exchanges
        self.playable = playable
    }

    var withoutVerdicts: Workspace {
        let visible = session.withoutVerdicts
        return Workspace(
            visible, exchanges: exchanges.map(\.withoutVerdicts), playable: visible.showsCheckedScene ? nil : playable)
    }

    /// What the player offers: the incident if the step plays it, and otherwise `playable`.
    package func playable(allowsSolutions: Bool) -> Playable? {
        Playable.incident(of: session, allowsSolutions: allowsSolutions) ?? playable
    }

    /// The deciding moment of the try that the sandbox shows, unless that is its last second.
    package var decidingMoment: DecidingMoment? {
        // Only a try that fails may have one.
        guard !session.withholdsVerdicts else { return nil }
        guard session.state.tries.current != nil, let moment = playable?.decidingMoment else { return nil }
        return session.state.now.inSeconds - moment.seconds >= 1 ? moment : nil
    }

    /// The workspace after stored inputs, with the same outputs and playback as if they had been handled here.
    func replaying(_ lines: [JournalLine]) throws(ReplayError) -> Workspace {
        // A playback needs a copy of the session, which is only worth making for inputs that a page shows.
        let older: [JournalLine] = lines.dropLast([Exchange].maxCount)
        var workspace: Workspace = self
        if !older.isEmpty {
            var (session, exchanges) = (session, exchanges)
            for line in older {
                let effects: [Effect] = try Replay.play(line, in: &session)
                exchanges.record(.done(line, effects), in: session)
            }
            workspace = Workspace(session, exchanges: exchanges)
        }
        for line in lines.dropFirst(older.count) { workspace = try workspace.replaying(line) }
        return workspace
    }

    private func replaying(_ line: JournalLine) throws(ReplayError) -> Workspace {
        var next = session
        if line.record.undone != true {
            let (effects, playable) = Playable.capture(line.input, in: &next, clock: line.clock)
            if next.journal.lines.last == line {
                return followed(by: Exchange(line, effects, in: next), in: next, playable: playable)
            }
            next = session
        }
        // `Replay.play` skips a command that was undone, and knows which differences from the record matter.
        let effects: [Effect] = try Replay.play(line, in: &next)
        return followed(by: Exchange(line, effects, in: next), in: next, playable: nil)
    }

    /// The workspace after an input.
    ///
    /// - Throws: `HostingError.refused` if the input is not recorded: it is too long, or the journal is full.
    func running(_ typed: TypedInput, clock: Int64?, mayRecord: (() -> Bool)?) throws(HostingError) -> Workspace {
        var next = session
        next.allowsSolutions = typed.allowsSolutions
        let (effects, newPlayable) = Playable.capture(typed.input, in: &next, clock: clock, mayRecord: mayRecord)
        let number = next.journal.lines.count
        guard number > session.journal.lines.count else {
            let texts = effects.compactMap { if case .refused(let refusal) = $0 { refusal.message } else { nil } }
            throw .refused(texts.joined(separator: " "))
        }
        let exchange = Exchange(
            number: number, text: typed.text, effects: effects, isExternal: typed.input.isExternal)
        return followed(by: exchange, in: next, playable: newPlayable)
    }

    private func followed(by exchange: Exchange, in next: Session, playable newPlayable: Playable?) -> Workspace {
        var exchanges = exchanges
        var exchange = exchange
        if session.state.takesCommandLines { exchange.prompt = session.state.prompt(for: exchange.command) }
        exchanges.record(exchange)
        let isOutdated =
            next.stepNumber != session.stepNumber || exchange.effects.hasUndone
            || playable?.number ?? 0 < exchanges[0].number
        return Workspace(next, exchanges: exchanges, playable: newPlayable ?? (isOutdated ? nil : playable))
    }

    /// An estimate of the memory that the workspace holds.
    var heldBytes: Int { session.heldBytes + exchanges.reduce(0) { $0 + $1.heldBytes } }
}

extension [Effect] {
    fileprivate var hasUndone: Bool {
        contains { effect in
            switch effect {
            case .undone, .tried, .exercised: true
            default: false
            }
        }
    }
}
