package import SimKernel

/// A cache's configuration.
package struct CacheSettings: Sendable, Hashable {
    /// The most entries of all caches together, which keeps a copy of the sandbox small.
    static let maxEntries = 100_000

    package var size = 0
    package var ttl: Micros?
    /// Each entry's TTL is shortened by a random part of up to this share.
    package var jitter = 0.0
    /// Whether misses of a key wait for the call that is already fetching it.
    package var coalesces = false
    /// The mean time between changes of a key's value at the source; nil if values never change.
    package var changeInterval: Micros?
}

/// A least-recently-used cache of a call's answers, by key.
package struct CallCache: Sendable {
    private struct Entry: Sendable {
        var key: Int32 = -1
        /// Neighbours in the order of use.
        var older: Int32 = 0
        var newer: Int32 = 0
        /// Its random part of the jitter, from 0 to 1.
        var earliness: Float = 0
        var storedAt: Micros = 0
        /// When the source's value changes. Changes are a Poisson process, so keys that are not stored need no state.
        var staleAt: Micros = 0
    }

    /// Keys are drawn by the simulation, so a multiplication can replace the much slower SipHash.
    private struct Key: Sendable, Hashable {
        let number: Int32

        init(_ number: Int32) { self.number = number }

        /// `Dictionary` calls this instead of `hash(into:)`.
        func _rawHashValue(seed: Int) -> Int { (Int(number) &* 0x61C8_8646_80B5_83EB) >> 32 }
    }

    package private(set) var settings = CacheSettings()
    /// A ring in the order of use. The first element holds no key, and links the newest entry with the oldest.
    private var entries = [Entry()]
    /// Each key's index in `entries`. It is never iterated, because its order varies between runs.
    private var places: [Key: Int32] = [:]
    /// The keys that a call is fetching, each with the misses that wait for it.
    var fetches: [Int32: RequestQueue] = [:]
    private var generator: Generator
    /// When it was created or last flushed.
    var emptiedAt: Micros = 0
    private(set) var evictions = 0
    /// Only sampled keys are remembered.
    private var evicted: Set<Key> = []

    private static let sampled: Set<Key> = Set(CachedKeys.samples.joined().map { Key(Int32($0)) })

    init(generator: Generator) {
        self.generator = generator
    }

    /// The number of entries, including expired ones that have not been replaced yet.
    package var count: Int { entries.count - 1 }

    mutating func lookUp(_ key: Int32, at now: Micros) -> CacheLookups.Result {
        guard let place = places[Key(key)] else { return .miss }
        let entry = entries[Int(place)]
        if hasExpired(entry, at: now) { return .miss }
        unlink(place)
        linkAsNewest(place)
        return now >= entry.staleAt ? .staleHit : .hit
    }

    private func hasExpired(_ entry: Entry, at now: Micros) -> Bool {
        guard let ttl = settings.ttl else { return false }
        return Double(now &- entry.storedAt) >= Double(ttl) * (1 - settings.jitter * Double(entry.earliness))
    }

    func state(of key: Int32, at now: Micros) -> CachedKeys.State {
        guard let place = places[Key(key)] else { return evicted.contains(Key(key)) ? .evicted : .absent }
        return hasExpired(entries[Int(place)], at: now)
            ? .expired : now >= entries[Int(place)].staleAt ? .stale : .cached
    }

    /// When the most recently used entry was stored.
    var newestStoredAt: Micros? { count > 0 ? entries[Int(entries[0].older)].storedAt : nil }

    mutating func store(_ key: Int32, at now: Micros) {
        guard settings.size > 0 else { return }
        let earliness = Float(generator.unit())
        let staleAt = nextChange(after: now)
        insert(Entry(key: key, earliness: earliness, storedAt: now, staleAt: staleAt))
    }

    private mutating func nextChange(after now: Micros) -> Micros {
        guard let interval = settings.changeInterval else { return .max }
        return now &+ Micros(generator.exponential(mean: Double(interval)))
    }

    /// Keeps the most recently used entries that fit into the new size.
    mutating func apply(_ settings: CacheSettings, at now: Micros) {
        let hasNewInterval = settings.changeInterval != self.settings.changeInterval
        self.settings = settings
        if hasNewInterval {
            for place in entries.indices.dropFirst() where entries[place].staleAt > now {
                let staleAt = nextChange(after: now)
                entries[place].staleAt = staleAt
            }
        }
        guard count > settings.size else { return }
        let old = entries
        entries = [Entry()]
        places = [:]
        guard settings.size > 0 else { return }
        var place = old[0].newer
        while place != 0 {
            insert(old[Int(place)])
            place = old[Int(place)].newer
        }
    }

    mutating func flush(at now: Micros) {
        entries = [Entry()]
        places = [:]
        evicted = []
        evictions = 0
        emptiedAt = now
    }

    /// Replaces the key's entry, or the least recently used one if the cache is full.
    private mutating func insert(_ entry: Entry) {
        let place: Int32
        if let known = places[Key(entry.key)] {
            place = known
            unlink(place)
        } else if count < settings.size {
            place = Int32(entries.count)
            entries.append(entry)
            places[Key(entry.key)] = place
        } else {
            place = entries[0].newer
            unlink(place)
            let oldest = Key(entries[Int(place)].key)
            evictions += 1
            if Self.sampled.contains(oldest) { evicted.insert(oldest) }
            places[oldest] = nil
            places[Key(entry.key)] = place
        }
        entries[Int(place)] = entry
        linkAsNewest(place)
    }

    private mutating func unlink(_ place: Int32) {
        let entry = entries[Int(place)]
        entries[Int(entry.older)].newer = entry.newer
        entries[Int(entry.newer)].older = entry.older
    }

    private mutating func linkAsNewest(_ place: Int32) {
        let newest = entries[0].older
        entries[Int(place)].older = newest
        entries[Int(place)].newer = 0
        entries[Int(newest)].newer = place
        entries[0].older = place
    }

    /// Whether it is within its size, and each entry is in the index and in the ring.
    var isConsistent: Bool {
        count <= settings.size && places.count == count
            && entries.indices.allSatisfy { Int(entries[Int(entries[$0].newer)].older) == $0 }
    }

    func hash(into trace: inout TraceHash) {
        for number in [count, fetches.count, Int(entries[Int(entries[0].older)].key)] { trace.combine(Int64(number)) }
    }
}
