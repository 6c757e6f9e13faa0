import Dispatch
package import Storage
import Synchronization

/// The attempts that learners have open in a process.
///
/// When memory is short, idle ones are evicted. They are replayed on their next request.
package final class LabHost: Sendable {
    package enum Source: Sendable {
        case library(LabProvider)
        /// Starts or continues practice on a lab that is being edited, given its last state.
        case preview(@Sendable (AttemptKey, LiveAttempt?) throws(HostingError) -> LiveAttempt)
    }

    /// Totals since the host was created.
    package struct Statistics: Sendable, Hashable, Codable {
        package let handledInputs: Int
        /// Stored inputs that were run again to open an attempt, or to catch up with another process.
        package let replayedInputs: Int
        /// A gauge: the number currently in memory.
        package let openAttempts: Int
    }

    package let store: DataStore
    package let source: Source
    /// For short jobs, such as rendering a page or looking something up.
    package let pages: FairPool
    /// For inputs and replays, which can take seconds.
    let computations: Computations
    let cache = AttemptCache()
    let lines: BatchWriter<PendingLine>
    let drafts: BatchWriter<DraftSave>
    let codeDrafts: BatchWriter<CodeDraft>
    let scratch: BatchWriter<(Scratch, Scratch.Change)>
    let signals: BatchWriter<(Scratch, InputSignal)>
    let inputCount = Atomic(0)
    let replayCount = Atomic(0)
    /// Whether opening a lab may add its learner to the store. If not, a deleted learner stays deleted.
    let addsLearners: Bool

    /// - Parameter whenStuck: called if a computation cannot be stopped, or a page exceeds the same CPU limit.
    package init(
        store: DataStore, source: Source, addsLearners: Bool = true, inputs: FairPool = .forComputations(),
        memory: MemoryBudget = MemoryBudget(), whenStuck: @escaping @Sendable () -> Void = {}
    ) {
        self.store = store
        self.source = source
        self.addsLearners = addsLearners
        pages = FairPool(cpuLimit: (Computations.maxCPUMinutes * 60, whenStuck))
        computations = Computations(pool: inputs, cache: cache, memory: memory, whenStuck: whenStuck)
        lines = BatchWriter { lines in Result { () throws(StoreError) in try store.append(lines) } }
        drafts = BatchWriter(delay: .milliseconds(250)) { drafts in
            Result { () throws(StoreError) in try store.save(drafts) }
        }
        codeDrafts = BatchWriter(delay: .milliseconds(250)) { drafts in
            Result { () throws(StoreError) in try store.save(drafts) }
        }
        scratch = BatchWriter { changes in
            Result { () throws(StoreError) in try store.apply(changes, clock: WallTime.now()) }
        }
        signals = BatchWriter { signals in
            Result { () throws(StoreError) in try store.send(signals) }.map { signals.map { _ in nil } }
        }
    }

    package var statistics: Statistics {
        Statistics(
            handledInputs: inputCount.load(ordering: .relaxed), replayedInputs: replayCount.load(ordering: .relaxed),
            openAttempts: cache.slots.count { $0.bytes > 0 })
    }

    /// Whether work that a learner has not asked for, such as a playback that starts by itself, should be left out.
    package var isOverloaded: Bool { computations.isOverloaded }

    package func attempt(_ key: AttemptKey) -> HostedAttempt {
        HostedAttempt(key: key, slot: cache.slot(for: key), host: self)
    }

    /// Stores a draft without opening its attempt, so it never waits for an input.
    package func save(_ draft: DraftSave) async throws(HostingError) {
        if draft.isLate { throw .timeIsUp }
        if let error = await drafts.save(draft) { throw .progress(error) }
    }

    package func save(_ draft: CodeDraft) async throws(HostingError) {
        if let error = await codeDrafts.save(draft) { throw .progress(error) }
    }

    /// Runs a job that may take seconds, such as a replay. One learner's jobs wait for each other.
    ///
    /// When memory is short, `body` is interrupted through its `StopRequest` and runs again.
    package func runSerially<Value: Sendable>(
        for learner: String, _ body: @escaping @Sendable () -> Value
    ) async throws(HostingError) -> Value {
        // No lab has an empty id, so this slot is only used for its lock.
        try await attempt(AttemptKey(learner: learner, lab: "")).runSerially(.repeatable, body)
    }
}
