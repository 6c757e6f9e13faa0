import Synchronization

/// A cache that evicts idle entries on each insertion.
final class RecentValues<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private static var lifetime: Duration { .seconds(600) }

    private let entries = Mutex<[Key: (value: Value, used: ContinuousClock.Instant)]>([:])
    /// A class that opens a new lab together loads it once, and does not hold up those whose values are cached.
    private let loading = Mutex(())

    func value(for key: Key, load: () throws -> Value) rethrows -> Value {
        if let known = cached(key) { return known }
        return try loading.withLock { _ in
            if let known = cached(key) { return known }
            let (value, now) = (try load(), ContinuousClock.now)
            entries.withLock { entries in
                entries = entries.filter { now - $0.value.used < Self.lifetime }
                entries[key] = (value, now)
            }
            return value
        }
    }

    private func cached(_ key: Key) -> Value? {
        entries.withLock { entries in
            entries[key]?.used = .now
            return entries[key]?.value
        }
    }
}
