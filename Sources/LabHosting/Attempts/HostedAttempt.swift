package import LabEngine
import LabFormat
import Progress
import Synchronization

/// A learner's attempt on a server. It takes one input at a time, and stores each before it is acknowledged.
///
/// No file lock is held between inputs, so a terminal can continue the same attempt. Its inputs are then replayed here.
package struct HostedAttempt: Sendable {
    package struct View: Sendable {
        package let live: LiveAttempt
        /// An input that is still running, and that `live` does not show yet.
        package let running: String?
    }

    package let key: AttemptKey
    let slot: AttemptSlot
    let host: LabHost

    // MARK: Reading

    /// The current state. `replaying` agrees to replay work that an earlier behaviour of the engine recorded.
    package func view(replaying: Bool = false) async throws(HostingError) -> View {
        if !slot.lock.tryAcquire() {
            let (live, running) = slot.state.withLock { ($0.live, $0.running) }
            // A preview that holds the lock without running an input is restarting with a changed lab.
            if let live, key.start == nil || running != nil { return View(live: live, running: running) }
            try await acquireLock()
        }
        defer { slot.lock.release() }
        // An attempt that is in memory does not wait for anybody's inputs.
        if let live = try await host.pages.run(for: key.learner, { () throws(HostingError) in try cached() }) {
            return View(live: live, running: nil)
        }
        let live = try await compute { () throws(HostingError) in try open(replaying ? .replaying : .current) }
        return View(live: live, running: nil)
    }

    /// The state that pages were last rendered from, without checking whether another process has changed it.
    package func lastKnown() async throws(HostingError) -> LiveAttempt {
        if let live = slot.state.withLock({ $0.live }) { return live }
        return try await view().live
    }

    /// Computes something quick from the current state, without waiting for anybody's inputs.
    package func read<Value: Sendable>(
        _ body: @escaping @Sendable (LiveAttempt) -> Value
    ) async throws(HostingError) -> Value {
        let live = try await view().live
        return await host.pages.run(for: key.learner) { body(live) }
    }

    /// Runs inputs again without storing them, as a playback or the step's goal does. This may take seconds.
    package func rerun<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async throws(HostingError) -> Value {
        guard await slot.playbackLock.acquire() else { throw .busy }
        defer { slot.playbackLock.release() }
        return await host.inputs.run(for: key.learner, body)
    }

    /// The next input of a demonstration; nil at its end. Finding it can mean playing a solution.
    package func nextDemonstrated() async throws(HostingError) -> Input? {
        let live = try await view().live
        return await host.inputs.run(for: key.learner) { live.session.nextDemonstrated }
    }

    // MARK: Inputs

    /// An input that has been handled, and is not stored yet.
    private struct Handled: Sendable {
        let live: LiveAttempt
        var line: PendingLine?
        /// Keeps other processes away until the line is stored.
        var fileLock: AttemptLock?
        var isLast = true
    }

    /// Handles inputs from a page that showed `version`: on the copy if the page showed that.
    ///
    /// The same inputs from the same page are handled once, however often they arrive.
    package func submit(_ inputs: [TypedInput], version: PageVersion) async throws(HostingError) -> LiveAttempt {
        try await acquireLock()
        slot.state.withLock { $0.running = inputs.last?.text }
        defer {
            slot.state.withLock { $0.running = nil }
            slot.lock.release()
        }
        while true {
            let handled = try await compute { () throws(HostingError) in try handleNext(of: inputs, from: version) }
            try await save(handled)
            if handled.isLast { return handled.live }
        }
    }

    private func handleNext(of inputs: [TypedInput], from version: PageVersion) throws(HostingError) -> Handled {
        var live = try open()
        let remaining = try live.remaining(of: inputs, from: version)
        guard let typed = remaining.first else { return Handled(live: live) }
        if let trial = live.trial {
            live.trial = try trial.handling(typed, clock: nil)
            return Handled(live: live, isLast: remaining.count == 1)
        }
        let saved = slot.state.withLock { $0.saved }
        let fileLock = try HostingError.wrapping { () throws(ProgressError) in try saved.flatMap(host.store.lock) }
        let next = try live.handling(typed, clock: PersistedSession.now())
        var line = saved.flatMap { PendingLine(after: live.session, in: next.session, to: $0) }
        line?.outcome = InputOutcome(
            session: next.session, effects: next.exchanges.last?.effects ?? [], verdicts: next.currentVerdicts)
        return Handled(live: next, line: line, fileLock: fileLock, isLast: remaining.count == 1)
    }

    /// The input's journal line is on disk when this returns.
    private func save(_ handled: Handled) async throws(HostingError) {
        let failure = if let line = handled.line { await host.writer.save(line) } else { ProgressError?.none }
        handled.fileLock?.release()
        switch failure {
        case nil:
            update(handled.live)
            await host.evictIfNeeded()
        // Another process has continued the attempt, or a backup was restored.
        case .changedElsewhere: throw .stale(try await compute { () throws(HostingError) in try open(.reloading) })
        case let error?: throw .progress(error)
        }
    }

    /// Makes a copy of the sandbox to try things on, or discards it.
    package func setTrial(_ isOn: Bool) async throws(HostingError) -> LiveAttempt {
        try await acquireLock()
        defer { slot.lock.release() }
        return try await compute { () throws(HostingError) in
            var live = try open()
            live.trial = isOn ? Workspace(live.session) : nil
            update(live)
            return live
        }
    }

    // MARK: Other attempts

    /// Starts a new attempt with different values. Earlier attempts stay stored.
    package func startOver(version: PageVersion? = nil) async throws(HostingError) -> LiveAttempt {
        try await switchAttempt(.startingOver, version: version)
    }

    /// Switches to one of `LiveAttempt.otherAttempts`.
    package func resume(_ id: Int64, version: PageVersion? = nil) async throws(HostingError) -> LiveAttempt {
        try await switchAttempt(.resuming(id), version: version)
    }

    private func switchAttempt(_ opening: Opening, version: PageVersion?) async throws(HostingError) -> LiveAttempt {
        try await acquireLock()
        defer { slot.lock.release() }
        return try await compute { () throws(HostingError) in
            if let version {
                let live = try open()
                guard version.showsSameAttempt(as: live.pageVersion) else { throw .stale(live) }
            }
            return try open(opening)
        }
    }

    // MARK: Scheduling

    private func acquireLock() async throws(HostingError) {
        guard await slot.lock.acquire() else { throw .busy }
    }

    /// Runs a job that may take seconds, and may add to the memory that attempts hold.
    private func compute<Value: Sendable>(
        _ body: @escaping @Sendable () throws(HostingError) -> Value
    ) async throws(HostingError) -> Value {
        let result = await host.inputs.run(for: key.learner) { Result(catching: body) }
        await host.evictIfNeeded()
        return try result.get()
    }

    func update(_ live: LiveAttempt) {
        host.noteGrowth(bytes: slot.set(live))
    }
}
