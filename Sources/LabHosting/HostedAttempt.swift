package import LabEngine
import Progress
import Synchronization

/// A learner's attempt on a server: one input at a time, stored before it is answered.
///
/// No lock is held between inputs, so a terminal can continue the same attempt; what it did is replayed then.
package final class HostedAttempt: Sendable {
    struct State {
        /// Nil until the attempt is opened, and after it was dropped.
        var live: LiveAttempt?
        /// Nil for an attempt of which nothing is stored.
        var saved: SavedAttempt?
        /// Of an attempt that is not stored, while it is dropped.
        var journal: Journal?
        /// The input that is being computed.
        var running: String?
        var lastUse = ContinuousClock.now
        var heldBytes = 0
    }

    /// An attempt, and the input that is running on it, of which the attempt shows nothing yet.
    package struct View: Sendable {
        package let live: LiveAttempt
        package let running: String?
    }

    package let key: AttemptKey
    let host: HostServices
    let state = Mutex(State())
    /// Called with the bytes that the attempt holds in addition.
    private let noteGrowth: @Sendable (Int) async -> Void
    private let turn = Turn()

    init(_ key: AttemptKey, host: HostServices, noteGrowth: @escaping @Sendable (Int) async -> Void) {
        self.key = key
        self.host = host
        self.noteGrowth = noteGrowth
    }

    // MARK: Views

    /// The attempt as it is now. `replaying` accepts that work of an earlier behaviour of the engine is replayed.
    package func view(replaying: Bool = false) async throws(HostingError) -> View {
        if !turn.takeIfFree() {
            let (live, running) = state.withLock { ($0.live, $0.running) }
            // Practice whose lab has changed is being begun again.
            if let live, key.start == nil || running != nil { return View(live: live, running: running) }
            guard await turn.take() else { throw .busy }
        }
        defer { turn.give() }
        return View(live: try await opened(replaying: replaying), running: nil)
    }

    /// Computes something from the attempt as it is now, such as a page, beside the inputs of all learners.
    package func read<Result: Sendable>(
        _ body: @escaping @Sendable (View) -> Result
    ) async throws(HostingError) -> Result {
        let view = try await view()
        return await host.pages.run(for: key.learner) { body(view) }
    }

    /// The sandbox after the author's solution of the present step; nil if it has none.
    package func solved() async throws(HostingError) -> SessionState? {
        let session = try await view().live.session
        return await host.inputs.run(for: key.learner) { session.solvedState }
    }

    // MARK: Inputs

    /// Handles inputs of a page that showed the attempt at `version`.
    ///
    /// The same inputs from the same page are handled once, however often they arrive.
    package func answer(_ inputs: [TypedInput], version seen: PageVersion) async throws(HostingError) -> LiveAttempt {
        guard await turn.take() else { throw .busy }
        defer { turn.give() }
        var live = try await opened()
        let present = live.seen
        guard seen.attempt == present.attempt, seen.isOnCopy == present.isOnCopy,
            let rest = live.session.remaining(of: inputs, after: seen.inputs)
        else { throw .stale(live) }
        defer { state.withLock { $0.running = nil } }
        for typed in rest {
            state.withLock { $0.running = typed.text }
            guard let next = try await handled(typed, in: live) else {
                // Another program has continued the attempt, or a backup was restored.
                throw .stale(try await opened(again: true))
            }
            live = next
            // A command must not run with the earlier value of a blank whose new one was refused.
            if live.session.hasRefusedLast { break }
        }
        return live
    }

    /// Begins the lab again with other values; the work so far stays stored.
    package func beginAgain() async throws(HostingError) -> LiveAttempt {
        guard await turn.take() else { throw .busy }
        defer { turn.give() }
        return try await opened(beginning: true)
    }

    // MARK: A copy to try something on

    /// Begins a copy of the sandbox to try something on, or throws it away.
    package func setTrial(_ isOn: Bool) async throws(HostingError) -> LiveAttempt {
        guard await turn.take() else { throw .busy }
        defer { turn.give() }
        var live = try await opened()
        live.trial = isOn ? LiveAttempt.Trial(session: live.session) : nil
        await keep(live)
        return live
    }

    /// Handles inputs on the copy, as `answer` does on the attempt itself.
    package func tryOut(_ inputs: [TypedInput], version seen: PageVersion) async throws(HostingError) -> LiveAttempt {
        guard await turn.take() else { throw .busy }
        defer { turn.give() }
        var live = try await opened()
        guard var trial = live.trial else { throw .noCopy(live) }
        let present = live.seen
        guard let count = seen.copyInputs, seen.attempt == present.attempt, seen.inputs == present.inputs,
            let rest = trial.session.remaining(of: inputs, after: count)
        else { throw .stale(live) }
        for typed in rest {
            let outcome = await host.inputs.run(for: key.learner) { [trial] in trial.handling(typed) }
            trial = try accepted(outcome)
            live.trial = trial
            await keep(live)
            if trial.session.hasRefusedLast { break }
        }
        return live
    }

    func accepted<T>(_ outcome: Result<T, LiveAttempt.Refusal>) throws(HostingError) -> T {
        do {
            return try outcome.get()
        } catch {
            throw .refused(error.text)
        }
    }

    // MARK: Memory

    var lastUse: ContinuousClock.Instant { state.withLock { $0.lastUse } }
    var heldBytes: Int { state.withLock { $0.heldBytes } }
    /// Whether it can be forgotten without a loss.
    var isEmpty: Bool { state.withLock { $0.live == nil && $0.journal == nil } }

    /// Frees the memory of an attempt that nobody is using, which is replayed when its learner comes back; returns how
    /// much. What is not stored lives on as a journal, until it is dropped again.
    func drop() -> Int {
        guard turn.takeIfFree() else { return 0 }
        defer { turn.give() }
        // Freed after the lock is given back.
        let (old, freed) = state.withLock { state in
            let old = state.live
            let journal = key.isStored || key.start != nil ? nil : old?.session.journal
            let before = state.heldBytes
            state.live = nil
            state.journal = journal?.lines.isEmpty == false ? journal : nil
            state.heldBytes = state.journal?.bytes ?? 0
            return (old, before - state.heldBytes)
        }
        withExtendedLifetime(old) {}
        return freed
    }

    func keep(_ live: LiveAttempt) async {
        let bytes = live.heldBytes
        let grown = state.withLock { state in
            defer { state.heldBytes = bytes }
            state.live = live
            state.lastUse = .now
            return bytes - state.heldBytes
        }
        await noteGrowth(grown)
    }
}
