import Assertions
package import LabEngine
import Storage
import Synchronization

extension HostedAttempt {
    /// How many write conflicts a form may have before its page counts as stale.
    static let maxConflicts = 8

    /// Handles inputs from a page that showed `version`: on the copy if the page showed that.
    ///
    /// The same inputs from the same page are handled once, even if they arrive repeatedly or on different servers.
    package func submit(_ inputs: [TypedInput], version: PageVersion) async throws(HostingError) -> LiveAttempt {
        let pending = PendingInput(text: inputs.last?.text ?? "", version: version, count: inputs.count)
        slot.state.withLock { $0.pending.append(pending) }
        let watcher = DelayedTask(after: Self.pollInterval) { await watch(pending) }
        let result: Result<LiveAttempt, HostingError>
        do throws(HostingError) {
            result = .success(try await runUnderLock(inputs, of: pending))
        } catch {
            result = .failure(error)
        }
        await watcher.cancel()
        slot.state.withLock { $0.pending.removeAll { $0 === pending } }
        return try result.get()
    }

    private func runUnderLock(_ inputs: [TypedInput], of pending: PendingInput) async throws(HostingError)
        -> LiveAttempt
    {
        try await acquireLock()
        slot.state.withLock { $0.running = inputs.last?.text }
        defer {
            slot.state.withLock { $0.running = nil }
            slot.lock.release()
        }
        do throws(HostingError) {
            for _ in 0..<inputs.count + Self.maxConflicts {
                let comparison: Comparison = try await compareWithStore()
                notice(comparison.head?.stop, during: pending)
                let live: LiveAttempt = try await current(after: comparison)
                let remaining: [TypedInput] = try live.remaining(of: inputs, from: pending.version)
                guard let typed = remaining.first else { return live }
                let isCommitting: Bool = typed.commitsDrafts && live.trial == nil
                guard let live = isCommitting ? try await commitDrafts(after: live, during: pending) : live,
                    let live = try await runCodeDrafts(before: typed.input, after: live, during: pending)
                else { continue }
                if let next = try await runAndSave(typed, of: pending, after: live), remaining.count == 1 {
                    return next
                }
            }
            throw .stale(try await current())
        } catch {
            if case .stopped = error { pending.wasStopped.store(true, ordering: .releasing) }
            throw error
        }
    }

    /// The input is stored when this returns. Nil if the stored work has changed meanwhile, perhaps by the same input.
    func runAndSave(
        _ typed: TypedInput, of pending: PendingInput, after live: LiveAttempt
    ) async throws(HostingError) -> LiveAttempt? {
        let saved = live.trial == nil ? slot.state.withLock { $0.saved } : nil
        let clock: Int64 = typed.clock ?? WallTime.now()
        if let reason = key.limits.refusal(of: typed.input, in: live.session, now: clock) {
            throw .forbidden(reason)
        }
        var (next, outcome) = try await compute(.input(pending)) {
            () throws(HostingError) -> (LiveAttempt, InputOutcome?) in
            var typed = typed
            typed.allowsSolutions = key.limits.allowsSolutions
            let mayRecord: (() -> Bool)? = host.computations.recordingAllowance()
            guard let trial = live.trial else {
                let next = try live.continued(with: typed, clock: clock, mayRecord: mayRecord)
                return (next, saved == nil ? nil : next.lastOutcome)
            }
            var next = live
            next.trial = try trial.running(typed, clock: nil, mayRecord: mayRecord)
            return (next, nil)
        }
        let failure =
            if let saved { await save(next, outcome, after: live, to: saved) } else { await saveScratch(&next) }
        switch failure {
        case nil:
            slot.set(next)
            Assert.noViolations(slot.violations(for: key))
            host.inputCount.add(1, ordering: .relaxed)
            return next
        case .changedElsewhere: return nil
        case let error?: throw .progress(error)
        }
    }

    private func save(
        _ next: LiveAttempt, _ outcome: InputOutcome?, after live: LiveAttempt, to saved: SavedAttempt
    ) async -> StoreError? {
        guard var line = PendingLine(after: live.session, in: next.session, to: saved) else { return nil }
        (line.holdsLock, line.outcome, line.areSolutionsWithheld) = (false, outcome, !key.limits.allowsSolutions)
        line.hasQuota = !host.addsLearners
        return await host.lines.save(line)
    }
}

extension LiveAttempt {
    /// Nil after a driver's commands, when the tasks are not evaluated.
    fileprivate var lastOutcome: InputOutcome? {
        guard let exchange = exchanges.last, !exchange.isExternal else { return nil }
        return InputOutcome(session: session, effects: exchange.effects, verdicts: currentVerdicts)
    }
}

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
            guard let next = try await runAndSave(typed, of: pending, after: live) else { throw .stale(live) }
            (live, effects) = (next, next.shown.exchanges.last?.effects ?? [])
        }
        // The batch is stored, so this must not fail. It simulates at most a second.
        return await host.pages.run(for: key.learner) { [live, effects] in
            live.shown.session.externalResult(after: effects)
        }
    }
}
