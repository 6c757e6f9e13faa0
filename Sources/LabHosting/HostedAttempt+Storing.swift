import Foundation
import LabEngine
import LabFormat
import Progress
import Synchronization

/// What needs the attempt's turn: its caller holds it.
extension HostedAttempt {
    /// Handles an input; its line is on disk when this returns. Nil if the stored attempt is not the one that is known here.
    func handled(_ typed: TypedInput, in live: LiveAttempt) async throws(HostingError) -> LiveAttempt? {
        let saved = state.withLock { $0.saved }
        let outcome = await host.inputs.run(for: key.learner) { [host] in
            Result { () throws(ProgressError) in
                let lock = if let saved { try host.store.lock(saved) } else { AttemptLock?.none }
                return (next: live.handling(typed, clock: Self.now()), lock: lock)
            }
        }
        let (computed, lock) = try Self.stored(outcome)
        defer { withExtendedLifetime(lock) {} }
        let next = try accepted(computed)
        if let saved, let line = next.session.journal.lines.last {
            do throws(ProgressError) {
                try await host.writer.keep(PendingLine(line, after: live.session.journal.lines.last, to: saved))
            } catch {
                guard case .changedElsewhere = error else { throw .progress(error) }
                return nil
            }
        }
        await keep(next)
        return next
    }

    private static func stored<T>(_ result: Result<T, ProgressError>) throws(HostingError) -> T {
        do {
            return try result.get()
        } catch {
            throw .progress(error)
        }
    }

    // MARK: Opening

    /// The attempt as it is stored, from memory if no other program has used it.
    ///
    /// - Parameters:
    ///   - replaying: accepts that work of an earlier behaviour of the engine is replayed.
    ///   - beginning: begins the lab again.
    ///   - again: reads the attempt even if no other program seems to have used it.
    func opened(
        replaying: Bool = false, beginning: Bool = false, again: Bool = false
    ) async throws(HostingError) -> LiveAttempt {
        let (known, saved) = state.withLock { ($0.live, $0.saved) }
        if let known, key.start == nil, !beginning, !again, await isCurrent(saved) {
            state.withLock { $0.lastUse = .now }
            return known
        }
        let opened = await host.inputs.run(for: key.learner) { [self] in
            Result { () throws(HostingError) -> (LiveAttempt, SavedAttempt?) in
                if key.start != nil { return (try practice(after: beginning ? nil : known), nil) }
                return try open(replaying: replaying, beginning: beginning)
            }
        }
        let (live, attempt) = try opened.get()
        state.withLock { $0.saved = attempt }
        await keep(live)
        return live
    }

    private func isCurrent(_ saved: SavedAttempt?) async -> Bool {
        guard let saved else { return true }
        return await host.pages.run(for: key.learner) { [host] in host.store.isUntouched(saved) }
    }

    private func open(replaying: Bool, beginning: Bool) throws(HostingError) -> (LiveAttempt, SavedAttempt?) {
        let (edition, texts) = try host.labs.edition(key.lab)
        guard key.isStored else { return (try openUnstored(edition, beginning: beginning), nil) }
        let identity = try Self.stored(
            Result { () throws(ProgressError) in
                try host.store.identity(opening: key.identity, mode: key.mode, again: beginning)
            })
        var exchanges: [Exchange] = []
        do throws(AttemptError) {
            let attempt = try Attempt(
                edition, texts: texts, identity: identity, mode: key.mode, store: host.store, clock: Self.now(),
                replaying: replaying
            ) { session, event in exchanges.note(event, in: session) }
            var live = LiveAttempt(attempt.session)
            live.exchanges = exchanges
            live.notices = attempt.notices
            return (live, attempt.saved)
        } catch {
            throw .attempt(error)
        }
    }

    private func practice(after known: LiveAttempt?) throws(HostingError) -> LiveAttempt {
        guard let practice = host.labs.practice else { throw .noLab("Labs begin with their first step here.") }
        return try practice(key, known)
    }

    /// Begins a session of which nothing is stored, or replays it after it was dropped.
    private func openUnstored(_ edition: LabEdition, beginning: Bool) throws(HostingError) -> LiveAttempt {
        if !beginning, let journal = state.withLock({ $0.journal }) {
            var exchanges: [Exchange] = []
            let session = try? Replay.session(
                edition.lab, enhancements: edition.enhancements, header: journal.header, lines: journal.lines
            ) { session, event in exchanges.note(event, in: session) }
            if let session {
                var live = LiveAttempt(session)
                live.exchanges = exchanges
                return live
            }
        }
        do throws(SessionError) {
            return LiveAttempt(
                try Session(edition.lab, enhancements: edition.enhancements, identity: key.identity, mode: key.mode))
        } catch {
            throw .attempt(.session(error))
        }
    }

    /// Wall time in seconds since 1970.
    private static func now() -> Int64 { Int64(Date().timeIntervalSince1970) }
}
