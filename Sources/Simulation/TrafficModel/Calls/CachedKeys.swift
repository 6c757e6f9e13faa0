import SimKernel

/// What a cache holds of a sample of the keys.
package struct CachedKeys: Sendable, Equatable {
    package enum State: String, Sendable, CaseIterable {
        case cached, stale, expired, evicted
        case absent = "not stored yet"
    }

    package let keyCount: Int
    /// The share of all lookups that ask for one of these keys.
    package let share: Double
    package let sample: [State]

    /// The ten most popular keys, the next 90, the next 900, and so on.
    private static let ranks: [ClosedRange<Int>] =
        [1...10] + [10, 100, 1_000, 10_000, 100_000].map { (last: Int) in (last + 1)...(10 * last) }
    /// Up to 45 keys of each range.
    static let samples: [[Int]] = ranks.map {
        Array(stride(from: $0.lowerBound, through: $0.upperBound, by: max($0.count / 45, 1)))
    }

    static func groups(of keys: PopularKeys, in cache: CallCache, at now: Micros) -> [CachedKeys] {
        zip(ranks, samples).filter { $0.0.overlaps(keys.all) }.map { range, sample in
            let own = range.clamped(to: keys.all)
            let states = sample.filter { own.contains($0) }.map { cache.state(of: Int32($0), at: now) }
            return CachedKeys(keyCount: own.count, share: keys.share(of: own), sample: states)
        }
    }
}
