import Classroom
import LabEngine
import Storage
import Synchronization

/// What a server holds in memory of a learner's current attempt at a lab.
final class AttemptSlot: Sendable {
    struct State {
        /// Nil until the attempt is opened, and after it was evicted.
        fileprivate(set) var live: LiveAttempt?
        /// Nil for an attempt that is not stored.
        fileprivate(set) var saved: SavedAttempt?
        /// The input that is running.
        var running: String?
        /// The running input and those queued behind it.
        var pending: [PendingInput] = []
        /// The course whose rules were last found to allow the attempt.
        var admittedCourse = ""
        /// The packs that the learner had when the attempt was last opened, and the lab as it was then.
        var packs: [ClassPacks] = []
        var texts: LogicTexts?
        /// When the lab was last found to be unchanged.
        var labCheckTime = ContinuousClock.now
        /// The limit on attempts at that time.
        var limit: AttemptLimit?
        var lastUse = ContinuousClock.now
        /// The session's own estimate, which leaves out the shell's values and the cluster's tables.
        fileprivate var heldBytes = 0
        /// What its computations have allocated, which includes temporary values.
        var touchedBytes = 0

        var bytes: Int { live == nil ? 0 : max(heldBytes, touchedBytes) }
    }

    /// Held while the attempt is opened or changed.
    let lock = AsyncLock()
    /// Held while a playback is computed, so that an attempt has one at a time and its inputs do not wait for it.
    let playbackLock = AsyncLock()
    let state = Mutex(State())

    var lastUse: ContinuousClock.Instant { state.withLock { $0.lastUse } }
    /// A rough size, which only decides what is evicted first; 0 if the slot is empty.
    var bytes: Int { state.withLock { $0.bytes } }

    /// A running input holds the lock, and `saved` is where the attempt in memory is stored.
    func violations(for key: AttemptKey) -> [String] {
        state.withLock { state in
            var faults: [String] = []
            if state.running != nil, state.pending.isEmpty || !lock.isLocked {
                faults.append("an input is running without a request or without the lock")
            }
            if let live = state.live {
                if live.savedID != state.saved?.id { faults.append("its inputs would be stored in another attempt") }
                if key.isStored, state.saved == nil { faults.append("its inputs would not be stored") }
            }
            return faults.map { "\(key.learner), \(key.lab): \($0)" }
        }
    }

    func set(_ live: LiveAttempt, saved: SavedAttempt? = nil) {
        let bytes = live.heldBytes
        state.withLock { state in
            state.saved = saved ?? state.saved
            state.live = live
            state.heldBytes = bytes
            state.lastUse = .now
        }
    }

    /// Frees the attempt unless it is in use; returns its rough size. It is replayed on its next request.
    func evict() -> Int {
        guard lock.tryAcquire() else { return 0 }
        defer { lock.release() }
        // `old` is freed outside the mutex.
        let (freed, old) = state.withLock { state in
            defer { state.touchedBytes = 0 }
            return (state.bytes, state.live.take())
        }
        withExtendedLifetime(old) {}
        return freed
    }
}
