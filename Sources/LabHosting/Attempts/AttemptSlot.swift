import LabEngine
import Progress
import Synchronization

/// What a server holds in memory of a learner's current attempt at a lab.
final class AttemptSlot: Sendable {
    struct State {
        /// Nil until the attempt is opened, and after it was evicted.
        var live: LiveAttempt?
        /// Nil for an attempt that is not stored.
        var saved: SavedAttempt?
        /// Of an attempt that is not stored, while it is evicted.
        var journal: Journal?
        /// The input that is running.
        var running: String?
        /// The course whose rules were last found to allow the attempt.
        var admittedCourse = ""
        var lastUse = ContinuousClock.now
        var heldBytes = 0
    }

    /// Held while the attempt is opened or changed.
    let lock = AsyncLock()
    /// Held while a playback is computed, so that an attempt has one at a time and its inputs do not wait for it.
    let playbackLock = AsyncLock()
    let state = Mutex(State())
    /// Whether eviction has to keep the journal, because nothing else can restore the attempt.
    private let keepsJournal: Bool

    init(keepsJournal: Bool) {
        self.keepsJournal = keepsJournal
    }

    var lastUse: ContinuousClock.Instant { state.withLock { $0.lastUse } }
    var heldBytes: Int { state.withLock { $0.heldBytes } }
    var isEmpty: Bool { state.withLock { $0.live == nil && $0.journal == nil } }

    /// Replaces the attempt; returns by how many bytes the slot has grown.
    func set(_ live: LiveAttempt) -> Int {
        let bytes = live.heldBytes
        return state.withLock { state in
            defer { state.heldBytes = bytes }
            state.live = live
            state.lastUse = .now
            return bytes - state.heldBytes
        }
    }

    /// Frees the attempt unless it is in use; returns the freed bytes. It is replayed on its next request.
    ///
    /// A journal that was kept is dropped by the next eviction.
    func evict() -> Int {
        guard lock.tryAcquire() else { return 0 }
        defer { lock.release() }
        // `old` is freed outside the mutex.
        let (old, freed) = state.withLock { state in
            let old = state.live
            let journal = keepsJournal ? old?.session.journal : nil
            let before = state.heldBytes
            state.live = nil
            state.journal = journal?.lines.isEmpty == false ? journal : nil
            state.heldBytes = state.journal?.bytes ?? 0
            return (old, before - state.heldBytes)
        }
        withExtendedLifetime(old) {}
        return freed
    }
}
