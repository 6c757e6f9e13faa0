import BSON
import QueryLanguage
import ShardStorage

/// Finds keys at which a shard's part of a range can be split, by the rules of the server's `autoSplitVector`.
///
/// Documents with equal shard keys stay together, so a part can be larger than wanted.
struct SplitSearch {
    private let stored: StoredCollection
    private let index: String
    private let pattern: ShardKeyPattern
    private let range: KeyRange
    /// The number of documents in the range.
    private let count: Int

    /// Nil if the collection has no index on the shard key.
    init?(_ stored: StoredCollection, keyedBy pattern: ShardKeyPattern, in range: ShardKeyRange) {
        guard let index = stored.keyIndex(for: pattern) else { return nil }
        self.stored = stored
        self.index = index
        self.pattern = pattern
        self.range = pattern.keyRange(range)
        count = stored.totals(in: self.range, keyIndex: index).count
    }

    enum Side {
        /// The part before the split is to be filled.
        case lower
        case upper
    }

    private struct Split {
        let key: KeyBound
        /// The number of documents up to the one that determined the key, counted from the side to be filled.
        let passed: Int
    }

    /// Where to split so that one side fills `bytes`; nil if the range should stay whole.
    ///
    /// If the other side would have less than 80 % of that, the range is split evenly or not at all.
    func point(filling side: Side, with bytes: Int64) -> KeyBound? {
        guard stored.count > 0, stored.weightedBytes >= bytes else { return nil }
        // The server's lower part lacks the document at the split. In a sample, that is much of a range.
        let extra = stored.weight.isSample && side == .lower ? 1 : 0
        let full = Self.documents(filling: bytes, of: stored) + extra
        guard count >= full, let split = split(after: full, on: side) else { return nil }
        let rest = count - split.passed
        if rest * 10 >= full * 8 { return split.key }
        let even = full - (full - rest) / 2
        return rest < full - even ? nil : self.split(after: even, on: side)?.key
    }

    /// The key of the document in the middle; nil if all documents have the same shard key.
    func median() -> KeyBound? { count > 1 ? split(after: count / 2 + 1, on: .lower)?.key : nil }

    /// How many stored documents of the collection's average size fill a weighted number of bytes.
    static func documents(filling bytes: Int64, of stored: StoredCollection) -> Int {
        let average = max(1, stored.weightedBytes / Int64(max(1, stored.count)))
        let rounding = stored.weight.isSample ? average / 2 : 0
        return Int(max(1, (bytes + rounding) / average))
    }

    /// The key of the n-th document, or the next one if nothing would remain on that side.
    private func split(after documents: Int, on side: Side) -> Split? {
        let position = side == .lower ? documents - 1 : count - documents
        guard let key = key(at: position) else { return nil }
        let below = number(below: key.key)
        let through = number(below: key.key.afterPrefix)
        switch side {
        case .lower:
            if below > 0 { return Split(key: key, passed: documents) }
            return self.key(at: through).map { Split(key: $0, passed: through + 1) }
        case .upper:
            if through < count { return Split(key: key, passed: documents) }
            return below == 0 ? nil : self.key(at: below - 1).map { Split(key: $0, passed: count - below + 1) }
        }
    }

    private func number(below bound: KeyString) -> Int {
        stored.totals(in: KeyRange(low: range.low, high: min(bound, range.high)), keyIndex: index).count
    }

    /// The shard key of the document at a position of the range, counted from 0.
    private func key(at position: Int) -> KeyBound? {
        guard position >= 0, position < count,
            let key = stored.key(at: position, of: range, keyIndex: index)
        else { return nil }
        return try? pattern.bound(pattern.restricting(key))
    }
}
