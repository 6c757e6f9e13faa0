package import Progress
import Synchronization

/// The attempts that learners have open on a server.
///
/// When they hold too much memory, the least recently used ones are evicted. They are replayed on their next request.
package final class LabHost: Sendable {
    package enum Source: Sendable {
        case library(LabProvider)
        /// Starts or continues practice on a lab that is being edited, given its last state.
        case preview(@Sendable (AttemptKey, LiveAttempt?) throws(HostingError) -> LiveAttempt)
    }

    fileprivate struct State {
        var slots: [AttemptKey: AttemptSlot] = [:]
        /// Empty slots are removed when there are this many slots.
        var sweepThreshold = 1_000
        var heldBytes = 0
        var isEvicting = false
    }

    package let store: ProgressStore
    package let source: Source
    /// For short jobs, such as rendering a page or looking something up.
    package let pages = FairPool()
    /// For inputs and replays, which can take seconds.
    let inputs: FairPool
    let writer: LineWriter
    /// Whether opening a lab may add its learner to the store. If not, a deleted learner stays deleted.
    let addsLearners: Bool
    private let memoryBytes: Int
    private let state = Mutex(State())

    /// - Parameter memoryBytes: what the open attempts may hold; by default half of what this process may use.
    package init(
        store: ProgressStore, source: Source, addsLearners: Bool = true, inputs: FairPool = FairPool(),
        memoryBytes: Int? = nil
    ) {
        self.store = store
        self.source = source
        self.addsLearners = addsLearners
        self.inputs = inputs
        writer = LineWriter(store: store)
        self.memoryBytes = memoryBytes ?? MachineMemory.bytes / 2
    }

    package func attempt(_ key: AttemptKey) -> HostedAttempt {
        // A lab has one current attempt, whichever course it is opened from.
        var slotKey = key
        (slotKey.course, slotKey.salt) = ("", nil)
        let slot = state.withLock { state in
            if let known = state.slots[slotKey] { return known }
            if state.slots.count >= state.sweepThreshold { state.removeEmptySlots() }
            let slot = AttemptSlot(keepsJournal: !key.isStored && key.start == nil)
            state.slots[slotKey] = slot
            return slot
        }
        return HostedAttempt(key: key, slot: slot, host: self)
    }

    /// Runs a job that may take seconds, such as a replay. One learner's jobs wait for each other, so that they cannot
    /// fill the pool.
    package func runSerially<Value: Sendable>(
        for learner: String, _ body: @escaping @Sendable () -> Value
    ) async throws(HostingError) -> Value {
        // No lab has an empty id, so this slot is only used for its lock.
        let slot = attempt(AttemptKey(learner: learner, lab: "")).slot
        guard await slot.lock.acquire() else { throw .busy }
        defer { slot.lock.release() }
        return await inputs.run(for: learner, body)
    }

    /// The number of slots, how many of them hold something, and their estimated bytes.
    var usage: (slots: Int, attempts: Int, bytes: Int) {
        state.withLock { state in
            (state.slots.count, state.slots.values.count { $0.heldBytes > 0 }, state.heldBytes)
        }
    }

    func noteGrowth(bytes: Int) {
        state.withLock { $0.heldBytes += bytes }
    }

    /// Frees a fifth of the budget when it is exceeded.
    func evictIfNeeded() async {
        let isOverBudget = state.withLock { state in
            guard state.heldBytes > memoryBytes, !state.isEvicting else { return false }
            state.isEvicting = true
            return true
        }
        if isOverBudget { await pages.run(for: "") { [self] in evict() } }
    }

    private func evict() {
        let slots = state.withLock { Array($0.slots.values) }
        let oldest = slots.map { ($0.lastUse, $0) }.sorted { $0.0 < $1.0 }.map(\.1)
        // The second pass drops the journals that the first has kept.
        for slot in oldest + oldest {
            guard state.withLock({ $0.heldBytes > memoryBytes / 5 * 4 }) else { break }
            let freed = slot.evict()
            state.withLock { $0.heldBytes -= freed }
        }
        state.withLock { $0.isEvicting = false }
    }
}

extension LabHost.State {
    /// Removes the slots that hold nothing and that no request is using.
    fileprivate mutating func removeEmptySlots() {
        for key in Array(slots.keys) where isKnownUniquelyReferenced(&slots[key]) {
            if slots[key]?.isEmpty == true { slots[key] = nil }
        }
        sweepThreshold = max(1_000, 2 * slots.count)
    }
}
