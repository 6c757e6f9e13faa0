import Foundation

/// The memory that a process may use for attempts.
///
/// Above two thirds of it, idle attempts are evicted. Above all of it, the computations that take the most memory start
/// again one at a time, and one that does not fit on its own is refused.
package struct MemoryBudget: Sendable {
    package let bytes: Int
    /// What the process uses now.
    var used: @Sendable () -> Int = { ProcessMemory.bytes(of: getpid()) }

    package init(bytes: Int) {
        self.bytes = bytes
    }

    /// The budget of each of several processes. A quarter of the memory is left for everything else.
    package init(sharing totalBytes: Int = MachineMemory.bytes, among processes: Int = 1) {
        bytes = totalBytes / 4 * 3 / processes
    }

    var isExceeded: Bool { used() > bytes }

    func enforce(on cache: AttemptCache, _ computations: Computations) {
        let comfortable = bytes / 3 * 2
        guard used() > comfortable else { return }
        ProcessMemory.trim()
        // This comes first because evicting takes time, in which computations would keep growing.
        let isShrinking = isExceeded && computations.postponeLargest()
        evict(cache.evictionOrder(sparingActive: true), downTo: comfortable)
        guard !isShrinking, isExceeded else { return }
        evict(cache.evictionOrder(sparingActive: false), downTo: bytes)
        if isExceeded { computations.refuseExclusive() }
    }

    /// Evicts down to 90% of the limit, so that the next input does not cross it again.
    private func evict(_ slots: [AttemptSlot], downTo limit: Int) {
        var rest = slots[...]
        while !rest.isEmpty, case var excess = used() - limit / 10 * 9, excess > 0 {
            // Their sizes are rough, so measure again halfway.
            while excess > 0, let slot = rest.popFirst() { excess -= 2 * slot.evict() }
            ProcessMemory.trim()
        }
    }
}
