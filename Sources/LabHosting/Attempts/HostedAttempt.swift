package import LabEngine
import LabFormat
package import LabScenes
import LabShell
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
        return View(live: try await current(replaying ? .replaying : .current), running: nil)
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
        return try await host.computations.run(.repeatable, for: key.learner) { .success(body()) }.get()
    }

    /// The last input of the shown workspace that has a playback.
    package func playable(of live: LiveAttempt) async throws(HostingError) -> Playable? {
        if let playable = live.shown.playable { return playable }
        return try await rerun { live.shown.replayedPlayable() }
    }

    /// The next input of a demonstration; nil at its end. Finding it can mean playing a solution.
    package func nextDemonstrated() async throws(HostingError) -> Input? {
        let live = try await view().live
        return try await host.computations.run(.repeatable, for: key.learner) {
            .success(live.session.nextDemonstrated)
        }.get()
    }

    // MARK: Other attempts

    /// Starts a new attempt with different values. Earlier attempts stay stored.
    ///
    /// - Parameter isRepeated: whether a process that has crashed may have done this already.
    package func startOver(
        version: PageVersion? = nil, isRepeated: Bool = false
    ) async throws(HostingError) -> LiveAttempt {
        try await switchAttempt(.startingOver, version: version, isRepeated: isRepeated)
    }

    /// Switches to one of `LiveAttempt.otherAttempts`.
    package func resume(
        _ id: Int64, version: PageVersion? = nil, isRepeated: Bool = false
    ) async throws(HostingError) -> LiveAttempt {
        try await switchAttempt(.resuming(id), version: version, isRepeated: isRepeated)
    }

    private func switchAttempt(
        _ opening: Opening, version: PageVersion?, isRepeated: Bool
    ) async throws(HostingError) -> LiveAttempt {
        try await acquireLock()
        defer { slot.lock.release() }
        if isRepeated, try await host.pages.run(for: key.learner, { hasSwitched(opening, from: version) }).get() {
            return try await current()
        }
        if let version {
            let live = try await current()
            guard version.showsSameAttempt(as: live.pageVersion) else { throw .stale(live) }
        }
        let kind: Computation.Kind = opening == .startingOver ? .uninterruptible : .repeatable
        return try await compute(kind) { () throws(HostingError) in try open(opening) }
    }

    // MARK: Scheduling

    func acquireLock() async throws(HostingError) {
        guard await slot.lock.acquire() else { throw .busy }
    }

    /// The attempt as it is stored. If it is in memory, this does not wait for inputs.
    /// The caller holds the slot's lock.
    func current(_ opening: Opening = .current) async throws(HostingError) -> LiveAttempt {
        if let live = try await host.pages.run(for: key.learner, { () throws(HostingError) in try cached() }) {
            return live
        }
        return try await compute(.repeatable) { () throws(HostingError) in try open(opening) }
    }

    /// Runs a job that may take seconds, and may add to the memory that the attempt holds.
    func compute<Value: Sendable>(
        _ kind: Computation.Kind, _ body: @escaping @Sendable () throws(HostingError) -> Value
    ) async throws(HostingError) -> Value {
        let result: Result<Value, HostingError> = await host.computations.run(kind, for: key.learner) {
            let before = ThreadUsage.current
            let result = Result(catching: body)
            let bytes = (ThreadUsage.current - before).touchedBytes
            if !StopRequest.current.isMade { slot.state.withLock { $0.touchedBytes += bytes } }
            return result
        }
        return try result.get()
    }
}
