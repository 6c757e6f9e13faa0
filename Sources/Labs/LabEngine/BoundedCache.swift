import Synchronization

/// A cache that evicts the least recently used entries when it is full.
package final class BoundedCache<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private struct Entry {
        let value: Value
        let cost: Int
        let inserted: ContinuousClock.Instant
        var used: ContinuousClock.Instant
    }

    private struct State {
        var entries: [Key: Entry] = [:]
        var cost = 0

        mutating func remove(_ key: Key) { cost -= entries.removeValue(forKey: key)?.cost ?? 0 }
    }

    private let capacity: Int
    private let lifetime: Duration?
    private let maxIdleTime: Duration?
    private let now: @Sendable () -> ContinuousClock.Instant
    private let state = Mutex(State())
    private let loading = Mutex(())

    /// - Parameters:
    ///   - capacity: The maximum total cost, which by default is the number of entries.
    ///   - lifetime: How long a value is valid after its insertion.
    ///   - maxIdleTime: Each insertion evicts the entries that have not been used for this long.
    package init(
        capacity: Int = 10_000, lifetime: Duration? = nil, maxIdleTime: Duration? = nil,
        now: @escaping @Sendable () -> ContinuousClock.Instant = { .now }
    ) {
        self.capacity = capacity
        self.lifetime = lifetime
        self.maxIdleTime = maxIdleTime
        self.now = now
    }

    package func value(for key: Key) -> Value? {
        let now = now()
        return state.withLock { state in
            guard let index = state.entries.index(forKey: key), !isExpired(state.entries.values[index], at: now) else {
                return nil
            }
            state.entries.values[index].used = now
            return state.entries.values[index].value
        }
    }

    /// Loads one value at a time, so that concurrent misses load it only once. Hits do not wait for a load.
    package func value(for key: Key, load: () throws -> Value) rethrows -> Value {
        if let known = value(for: key) { return known }
        return try loading.withLock { _ in
            if let known = value(for: key) { return known }
            let loaded = try load()
            insert(loaded, for: key)
            return loaded
        }
    }

    /// Concurrent misses each load the value.
    package func value(for key: Key, load: () async throws -> Value) async throws -> Value {
        if let known = value(for: key) { return known }
        let loaded = try await load()
        insert(loaded, for: key)
        return loaded
    }

    package func insert(_ value: Value, for key: Key, cost: Int = 1) {
        let now = now()
        state.withLock { state in
            state.remove(key)
            state.entries[key] = Entry(value: value, cost: cost, inserted: now, used: now)
            state.cost += cost
            guard state.cost > capacity || maxIdleTime != nil else { return }
            let stale = state.entries.filter { isExpired($1, at: now) || isIdle($1, at: now) }
            for key in stale.keys { state.remove(key) }
            while state.cost > capacity, let key = state.entries.min(by: { $0.value.used < $1.value.used })?.key {
                state.remove(key)
            }
        }
    }

    package func remove(_ key: Key) { state.withLock { $0.remove(key) } }

    private func isExpired(_ entry: Entry, at now: ContinuousClock.Instant) -> Bool {
        lifetime.map { now - entry.inserted >= $0 } ?? false
    }

    private func isIdle(_ entry: Entry, at now: ContinuousClock.Instant) -> Bool {
        maxIdleTime.map { now - entry.used >= $0 } ?? false
    }
}
