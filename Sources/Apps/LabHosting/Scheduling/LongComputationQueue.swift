/// Chooses the long computations that may run. The others are paused, so that short requests always find a free core.
///
/// Lowering their priority is not enough: hundreds of threads outweigh one, and are preempted while they hold the
/// allocator's locks.
struct LongComputationQueue {
    struct Entry {
        let id: ObjectIdentifier
        let start: ContinuousClock.Instant
        let activeTicks: Int

        /// Rises each time the running time has quadrupled.
        fileprivate var level: Int { (Int.bitWidth - (activeTicks / 4).leadingZeroBitCount) / 2 }
    }

    var entries: [Entry] = []

    /// The oldest always runs, so that none waits forever. The other slots go to those that have run the least, so
    /// that an endless loop does not hold up the queue.
    func chosen(slots: Int) -> Set<ObjectIdentifier> {
        guard let oldest = entries.min(by: { $0.start < $1.start }) else { return [] }
        let others = entries.filter { $0.id != oldest.id }.sorted { ($0.level, $0.start) < ($1.level, $1.start) }
        return Set([oldest.id] + others.prefix(max(slots - 1, 1)).map(\.id))
    }
}
