import Synchronization

/// Caches results from the store for a while.
final class ExpiringCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let lifetime: Duration
    private let capacity: Int
    private let entries = Mutex<[Key: (value: Value, loaded: ContinuousClock.Instant)]>([:])

    init(lifetime: Duration, capacity: Int = 10_000) {
        (self.lifetime, self.capacity) = (lifetime, capacity)
    }

    func value(for key: Key, load: () async throws -> Value) async throws -> Value {
        let now = ContinuousClock.now
        if let entry = entries.withLock({ $0[key] }), now - entry.loaded < lifetime { return entry.value }
        let value = try await load()
        entries.withLock { entries in
            if entries.count >= capacity { entries = [:] }
            entries[key] = (value, now)
        }
        return value
    }
}
