/// Chooses the long computations that may run. The others are paused, so that short requests always find a free core.
///
/// Lowering their priority is not enough: hundreds of threads outweigh one, and are preempted while they hold the
/// allocator's locks.
struct LongComputationQueue {
    struct Entry {
        let id: ObjectIdentifier
        let start: ContinuousClock.Instant
        let cpuTime: Duration
        var isRerun = false

        /// Rises each time the CPU time has doubled. A rerun starts higher, because its learner already has the result.
        fileprivate var level: Int {
            let units = Int((cpuTime + (isRerun ? .milliseconds(320) : .zero)) / .milliseconds(40))
            return Int.bitWidth - units.leadingZeroBitCount
        }
    }

    var entries: [Entry] = []

    /// The oldest always runs, so that none waits forever. The other slots go to those that have run the least, so
    /// that an endless loop does not hold up the queue.
    func chosen(slots: Int) -> Set<ObjectIdentifier> {
        guard let oldest = entries.min(by: { $0.start < $1.start }) else { return [] }
        let others = entries.filter { $0.id != oldest.id }.map { (id: $0.id, rank: ($0.level, $0.start)) }
        return Set([oldest.id] + others.sorted { $0.rank < $1.rank }.prefix(max(slots - 1, 1)).map(\.id))
    }
}
