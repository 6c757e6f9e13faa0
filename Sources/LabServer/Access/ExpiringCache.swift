import Synchronization

/// Caches results from the store for a few seconds.
final class ExpiringCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private struct State {
        var entries: [Key: (value: Value, loaded: ContinuousClock.Instant)] = [:]
        /// Counts the calls of `removeAll`.
        var generation = 0
    }

    private let lifetime: Duration
    private let capacity: Int
    private let state = Mutex(State())

    init(lifetime: Duration, capacity: Int = 10_000) {
        (self.lifetime, self.capacity) = (lifetime, capacity)
    }

    /// Nil is not cached, so unknown keys cannot fill the cache.
    func value(for key: Key, load: () async throws -> Value?) async throws -> Value? {
        let now = ContinuousClock.now
        let (entry, generation) = state.withLock { ($0.entries[key], $0.generation) }
        if let entry, now - entry.loaded < lifetime { return entry.value }
        let value = try await load()
        state.withLock { state in
            // The value may have been read before the change that cleared the cache.
            guard state.generation == generation else { return }
            if state.entries.count >= capacity { state.entries = [:] }
            state.entries[key] = value.map { ($0, now) }
        }
        return value
    }

    func removeAll() {
        state.withLock { $0 = State(generation: $0.generation + 1) }
    }
}
