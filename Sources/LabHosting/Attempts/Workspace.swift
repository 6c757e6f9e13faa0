package import LabEngine
import LabShell

/// A session with its recent shell history and animation: the learner's own, or a copy to try things on.
///
/// It is immutable, and a class so that passing it around does not copy the session.
package final class Workspace: Sendable {
    package let session: Session
    /// The most recent inputs of the current step, with their output.
    package let exchanges: [Exchange]
    /// What happened during the last wait of the current step.
    package let film: Film?

    init(_ session: Session, exchanges: [Exchange] = [], film: Film? = nil) {
        self.session = session
        self.exchanges = exchanges
        self.film = film
    }

    /// The workspace after an input.
    ///
    /// - Throws: `HostingError.refused` if the input is not recorded: it is too long, or the journal is full.
    func handling(_ typed: TypedInput, clock: Int64?) throws(HostingError) -> Workspace {
        var next = session
        let recorder = FilmRecorder(session.state)
        let spectator = Spectator(seesTime: true) { if $0 == .second { recorder.note($1) } }
        let effects = next.handle(typed.input, clock: clock, spectator: spectator)
        let number = next.journal.lines.count
        guard number > session.journal.lines.count else {
            let texts = effects.compactMap { if case .refused(let refusal) = $0 { refusal.message } else { nil } }
            throw .refused(texts.joined(separator: " "))
        }
        var exchanges = exchanges
        exchanges.record(Exchange(number: number, text: typed.text, effects: effects))
        let film = recorder.film(of: number, endingWith: next.state) ?? (typed.input == .next ? nil : film)
        return Workspace(next, exchanges: exchanges, film: film)
    }

    var hasRefusedLastInput: Bool { session.journal.lines.last?.record.refused == true }

    /// Estimated.
    var heldBytes: Int { session.heldBytes + exchanges.reduce(0) { $0 + $1.heldBytes } + (film?.heldBytes ?? 0) }
}
