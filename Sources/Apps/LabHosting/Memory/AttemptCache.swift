import Storage
import Synchronization

/// The slots of the attempts that a process has open.
final class AttemptCache: Sendable {
    private struct State {
        var slots: [AttemptKey: AttemptSlot] = [:]
        /// Empty slots are removed when there are this many slots.
        var sweepThreshold = 1_000

        /// Removes the slots that hold nothing and that no request is using.
        mutating func removeEmptySlots() {
            for key in Array(slots.keys) where isKnownUniquelyReferenced(&slots[key]) {
                if slots[key]?.bytes == 0 { slots[key] = nil }
            }
            sweepThreshold = max(1_000, 2 * slots.count)
        }
    }

    /// The size from which an attempt counts as large. Ordinary attempts are far smaller.
    private static let largeBytes = 32 << 20
    private static let activeSeconds = 60.0

    private let state = Mutex(State())

    var slots: [AttemptSlot] { state.withLock { Array($0.slots.values) } }

    /// The violated invariants of all slots; empty if all hold.
    var violations: [String] { state.withLock { $0.slots }.flatMap { $1.violations(for: $0) } }

    func slot(for key: AttemptKey) -> AttemptSlot {
        // A lab has one current attempt, whichever course it is opened from.
        var key = key
        key.course = ""
        key.salt = nil
        key.packs = []
        key.limits = InputLimits()
        key.scope?.limit = nil
        key.scope?.scoring = nil
        return state.withLock { state in
            if let known = state.slots[key] { return known }
            if state.slots.count >= state.sweepThreshold { state.removeEmptySlots() }
            let slot = AttemptSlot()
            state.slots[key] = slot
            return slot
        }
    }

    /// The open attempts, with the largest and longest idle first.
    ///
    /// - Parameter sparingActive: leaves out what was used in the last minute, except large attempts before the latest.
    func evictionOrder(sparingActive: Bool) -> [AttemptSlot] {
        typealias Entry = (slot: AttemptSlot, bytes: Int, idleSeconds: Double)
        let now = ContinuousClock.now
        var entries: [Entry] = slots.map { ($0, $0.bytes, (now - $0.lastUse) / .seconds(1)) }.filter { $0.1 > 0 }
        if sparingActive {
            let latestLarge = entries.filter { $0.bytes >= Self.largeBytes }.min { $0.idleSeconds < $1.idleSeconds }
            entries.removeAll { entry in
                entry.idleSeconds < Self.activeSeconds
                    && (entry.bytes < Self.largeBytes || entry.slot === latestLarge?.slot)
            }
        }
        func rank(_ entry: Entry) -> Double { Double(entry.bytes) * (entry.idleSeconds + 1) }
        return entries.sorted { rank($0) > rank($1) }.map(\.slot)
    }
}
