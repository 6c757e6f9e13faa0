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
        if let value = value(for: key) { return value }
        let value = try await load()
        insert(value, for: key)
        return value
    }

    func value(for key: Key) -> Value? {
        entries.withLock { $0[key] }.flatMap { ContinuousClock.now - $0.loaded < lifetime ? $0.value : nil }
    }

    func insert(_ value: Value, for key: Key) {
        entries.withLock { entries in
            if entries.count >= capacity { entries = [:] }
            entries[key] = (value, .now)
        }
    }
}
