import LabEngine
import LabFormat
import LabShell
import Storage
import Synchronization

/// A learner's attempt on a server. It takes one input at a time, and stores each before it is acknowledged.
///
/// It holds no lock in the store, so other servers and a terminal can continue it. Their inputs are then replayed here.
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

    /// The current state, as far as the learner may see it.
    package func view() async throws(HostingError) -> View {
        let view = try await completeView()
        return View(live: view.live.visible(within: key.limits), running: view.running)
    }

    private func completeView() async throws(HostingError) -> View {
        if !slot.lock.tryAcquire() {
            if let view = try await viewWithoutLock() { return view }
            try await acquireLock()
        }
        defer { slot.lock.release() }
        let comparison: Comparison = try await compareWithStore()
        let live: LiveAttempt = try await current(.current, after: comparison)
        return View(live: live, running: comparison.running(after: live))
    }

    /// Whether the learner's input or playback is waiting for other learners' long inputs on this server.
    package var isQueued: Bool { host.computations.isQueued(key.learner) }

    /// Nil if the cached attempt is missing or stale.
    private func viewWithoutLock() async throws(HostingError) -> View? {
        let (live, running) = slot.state.withLock { ($0.live, $0.running) }
        guard case .library = host.source else {
            // A preview that holds the lock without running an input is restarting with a changed lab.
            return running == nil ? nil : live.map { View(live: $0, running: running) }
        }
        let comparison: Comparison = try await compareWithStore()
        guard comparison.isCurrent, let live = comparison.live else { return nil }
        return View(live: live, running: slot.state.withLock { $0.running } ?? comparison.running(after: live))
    }

    /// The state that a page with this version shows, if that is in memory. Otherwise the current state.
    package func state(shownBy version: PageVersion?) async throws(HostingError) -> LiveAttempt {
        if let live = slot.state.withLock({ $0.live }), live.pageVersion == version {
            return live.visible(within: key.limits)
        }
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
        try await runSerially(.rerun, body)
    }

    func runSerially<Value: Sendable>(_ kind: Computation.Kind, _ body: @escaping @Sendable () -> Value)
        async throws(HostingError) -> Value
    {
        guard await slot.playbackLock.acquire() else { throw .busy }
        defer { slot.playbackLock.release() }
        return try await host.computations.run(kind, for: key.learner) { .success(body()) }.get()
    }

    // MARK: Scheduling

    func acquireLock() async throws(HostingError) {
        guard await slot.lock.acquire() else { throw .busy }
    }

    /// Runs a job that may take seconds, and may add to the memory that the attempt holds.
    func compute<Value: Sendable>(
        _ kind: Computation.Kind, _ body: @escaping @Sendable () throws(HostingError) -> Value
    ) async throws(HostingError) -> Value {
        let result: Result<Value, HostingError> = await host.computations.run(kind, for: key.learner) {
            let before = ThreadUsage.current
            let result = Result(catching: body)
            let bytes = (ThreadUsage.current - before).touchedBytes
            if !StopRequest.current.isRequested { slot.state.withLock { $0.touchedBytes += bytes } }
            return result
        }
        return try result.get()
    }
}
