import LabEngine
import Progress
import Synchronization

extension HostedAttempt {
    /// Handles inputs from a page that showed `version`: on the copy if the page showed that.
    ///
    /// The same inputs from the same page are handled once, however often they arrive.
    package func submit(_ inputs: [TypedInput], version: PageVersion) async throws(HostingError) -> LiveAttempt {
        let pending = PendingInput(text: inputs.last?.text ?? "", version: version)
        slot.state.withLock { $0.pending.append(pending) }
        defer { slot.state.withLock { $0.pending.removeAll { $0 === pending } } }
        try await acquireLock()
        slot.state.withLock { $0.running = inputs.last?.text }
        defer {
            slot.state.withLock { $0.running = nil }
            slot.lock.release()
        }
        do throws(HostingError) {
            while true {
                let live = try await current()
                let remaining = try live.remaining(of: inputs, from: version)
                guard let typed = remaining.first else { return live }
                let next = try await handle(typed, of: pending, after: live)
                if remaining.count == 1 { return next }
            }
        } catch {
            if case .stopped = error { pending.wasStopped.store(true, ordering: .releasing) }
            throw error
        }
    }

    /// Stops the inputs that are running or waiting, except those from a page that is newer than `version`.
    ///
    /// Returns the text of a stopped input; nil if there was none, or it finished first.
    package func stop(version: PageVersion?) async throws(HostingError) -> String? {
        let limit = version?.number ?? .max
        let inputs = slot.state.withLock { $0.pending }.filter { $0.version.number <= limit }
        guard !inputs.isEmpty else { return nil }
        for input in inputs { input.isStopRequested.store(true, ordering: .sequentiallyConsistent) }
        host.computations.stopRequestedInputs()
        try await acquireLock()
        slot.lock.release()
        return inputs.first { $0.wasStopped.load(ordering: .acquiring) }?.text
    }

    /// The input is on disk when this returns.
    private func handle(
        _ typed: TypedInput, of pending: PendingInput, after live: LiveAttempt
    ) async throws(HostingError) -> LiveAttempt {
        let saved = live.trial == nil ? slot.state.withLock { $0.saved } : nil
        // It keeps other processes away until the line is stored.
        let fileLock = try HostingError.wrapping { () throws(ProgressError) in try saved.flatMap(host.store.lock) }
        defer { fileLock?.release() }
        let next = try await compute(.input(pending)) { () throws(HostingError) -> LiveAttempt in
            guard let trial = live.trial else { return try live.handling(typed, clock: PersistedSession.now()) }
            var next = live
            next.trial = try trial.handling(typed, clock: nil)
            return next
        }
        let failure = if let saved { await save(next, after: live, to: saved) } else { await saveScratch(next) }
        fileLock?.release()
        switch failure {
        case nil:
            slot.set(next)
            return next
        // Another process has continued the attempt, or a backup was restored.
        case .changedElsewhere:
            throw .stale(try await compute(.repeatable) { () throws(HostingError) in try open(.reloading) })
        case let error?: throw .progress(error)
        }
    }

    private func save(_ next: LiveAttempt, after live: LiveAttempt, to saved: SavedAttempt) async -> ProgressError? {
        guard var line = PendingLine(after: live.session, in: next.session, to: saved) else { return nil }
        line.outcome = InputOutcome(
            session: next.session, effects: next.exchanges.last?.effects ?? [], verdicts: next.currentVerdicts)
        return await host.lines.save(line)
    }
}
