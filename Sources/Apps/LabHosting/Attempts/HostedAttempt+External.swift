package import LabEngine

extension HostedAttempt {
    /// Runs and stores what arrived on the driver port, on the sandbox that the page shows: the copy if there is one.
    ///
    /// Without events it only reports the state of the connections.
    package func submit(_ events: [ExternalEvent]) async throws(HostingError) -> ExternalResult {
        try await acquireLock()
        defer { slot.lock.release() }
        var live: LiveAttempt = try await current()
        var effects: [Effect] = []
        if live.shown.session.isAffected(by: events) {
            let typed = TypedInput(.external(events))
            let pending = PendingInput(text: typed.text, version: live.pageVersion, count: 1)
            guard let next = try await handle(typed, of: pending, after: live) else { throw .stale(live) }
            (live, effects) = (next, next.shown.exchanges.last?.effects ?? [])
        }
        // The batch is stored, so this must not fail. It simulates at most a second.
        return await host.pages.run(for: key.learner) { [live, effects] in
            live.shown.session.externalResult(after: effects)
        }
    }
}
