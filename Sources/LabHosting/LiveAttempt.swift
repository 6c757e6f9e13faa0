package import LabEngine

/// An attempt as it is after its last input: everything that a page shows of it. It is a value, so a page can be drawn while
/// the next input runs.
package struct LiveAttempt: Sendable {
    package internal(set) var session: Session
    /// The inputs of the present step with their answers, the last ones if there are many.
    package internal(set) var exchanges: [Exchange] = []
    /// What a `:check` would find now.
    package internal(set) var standing: [Verdict]
    /// What happened during the last wait of this step.
    package internal(set) var film: Film?
    /// Beside the real sandbox, to try something on; nil if there is none.
    package internal(set) var trial: Trial?
    /// What the learner has to know of the way in which the attempt continues.
    package internal(set) var notices: [String] = []

    /// A copy of the session. Its inputs are not stored and earn nothing.
    package struct Trial: Sendable {
        package internal(set) var session: Session
        package internal(set) var exchanges: [Exchange] = []
        package internal(set) var film: Film?
    }

    package init(_ session: Session) {
        self.session = session
        standing = session.currentVerdicts
    }

    /// By which a page says what it shows: another number after each input, also of other attempts and of the copy.
    package var version: Int { seen.number }
    package var seen: PageVersion { PageVersion(self) }

    /// Bytes in memory, estimated.
    var heldBytes: Int {
        let texts = (exchanges + (trial?.exchanges ?? [])).reduce(0) { $0 + $1.heldBytes }
        let films = (film?.heldBytes ?? 0) + (trial?.film?.heldBytes ?? 0)
        return Self.leastBytes + session.heldBytes + texts + films + (trial?.session.heldBytes ?? 0)
    }

    /// What a lab takes that has just begun.
    private static let leastBytes = 600 << 10
}

// MARK: Inputs

extension LiveAttempt {
    /// Why an input was not recorded: it is too long, or the journal is full.
    package struct Refusal: Error {
        let text: String
    }

    /// Handles an input, and keeps its answer and what happened while it waited. Nothing changes if it is refused.
    @discardableResult
    package mutating func handle(_ input: Input, text: String, clock: Int64? = nil) -> Refusal? {
        if input == .next { film = nil }
        let before = session.state
        if let refusal = session.handle(input, text, clock: clock, exchanges: &exchanges, film: &film) {
            return refusal
        }
        standing = session.currentVerdicts(after: exchanges.last?.effects ?? [], from: before, known: standing)
        notices = []
        return nil
    }

    /// The attempt after an input.
    func handling(_ typed: TypedInput, clock: Int64) -> Result<LiveAttempt, Refusal> {
        var next = self
        return next.handle(typed.input, text: typed.text, clock: clock).map { .failure($0) } ?? .success(next)
    }
}

extension LiveAttempt.Trial {
    /// The copy after an input.
    func handling(_ typed: TypedInput) -> Result<LiveAttempt.Trial, LiveAttempt.Refusal> {
        var next = self
        let refusal = next.session.handle(
            typed.input, typed.text, clock: nil, exchanges: &next.exchanges, film: &next.film)
        return refusal.map { .failure($0) } ?? .success(next)
    }
}

extension Session {
    var hasRefusedLast: Bool { journal.lines.last?.record.refused == true }

    fileprivate mutating func handle(
        _ input: Input, _ text: String, clock: Int64?, exchanges: inout [Exchange], film: inout Film?
    ) -> LiveAttempt.Refusal? {
        let count = journal.lines.count
        let recorder = FilmRecorder(state.sandbox)
        let effects = handle(input, clock: clock) { recorder.note($0) }
        guard journal.lines.count > count else {
            let texts = effects.compactMap { if case .refused(let refusal) = $0 { refusal.message } else { nil } }
            return LiveAttempt.Refusal(text: texts.joined(separator: " "))
        }
        exchanges.note(Exchange(number: count + 1, text: text, effects: effects))
        film = recorder.film(of: count + 1, endingWith: state.sandbox) ?? film
        return nil
    }
}
