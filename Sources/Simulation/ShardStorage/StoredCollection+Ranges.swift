package import BSON
package import QueryLanguage
import SimKernel

/// Sizes of key ranges, for chunks: O(log n) in the stored documents plus O(1) per run of generated ones.
extension StoredCollection {
    /// Number and size of the documents in a range of an index; zero for an unknown index.
    package func totals(in range: KeyRange, keyIndex: String) -> DocumentTotals {
        rangeCounter(keyIndex: keyIndex)?.totals(in: range) ?? DocumentTotals()
    }

    /// Nil for an unknown index.
    package func rangeCounter(keyIndex: String) -> RangeCounter? {
        guard let index = storedIndexes.first(where: { $0.spec.isNamed(keyIndex) }) else { return nil }
        return RangeCounter(
            tree: index.tree, bulk: bulk, indexing: bulk.field.flatMap { BulkIndexing(index, field: $0) })
    }

    package func count(inShardKeyRange range: KeyRange, keyIndex: String) -> Int {
        totals(in: range, keyIndex: keyIndex).count
    }

    /// The smallest key in a range with at least `afterBytes` of the range before it; nil if there is none.
    ///
    /// Returns the index's fields with their values, which can be a chunk's bound.
    package func splitPoint(keyIndex: String, range: KeyRange, afterBytes: Int64) -> BSONDocument? {
        guard let search = RangeSearch(self, keyIndex, range, isReached: { $0.bytes >= afterBytes }) else { return nil }
        return search.both(.reached).min { $0.bound < $1.bound }?.key
    }

    /// The key of the document at a position of a range, counted from 0 in the index's order. Positions after the last
    /// document give the last key.
    package func key(at position: Int, of range: KeyRange, keyIndex: String) -> BSONDocument? {
        guard let search = RangeSearch(self, keyIndex, range, isReached: { $0.count > position }) else { return nil }
        return search.both(.notReached).max { $0.bound < $1.bound }?.key
    }
}

/// Counts the stored and generated documents in ranges of one index.
package struct RangeCounter {
    package let tree: IndexTree
    let bulk: BulkStore
    package let indexing: BulkIndexing?

    package func totals(in range: KeyRange) -> DocumentTotals {
        let stored = tree.totals(from: range.lowBound, to: range.highBound)
        guard let indexing else { return stored }
        return stored + bulk.totals(in: range, indexing)
    }
}

/// A search for the key before which the documents of a range reach a size or number, separately in stored and generated
/// documents.
private struct RangeSearch {
    let collection: StoredCollection
    let index: StoredIndex
    let indexing: BulkIndexing?
    let range: KeyRange
    /// Whether the documents before a key are enough; monotonic.
    let isReached: (DocumentTotals) -> Bool
    /// The first key or number of a generated document in the range.
    let firstNumber: Int64

    typealias Found = (bound: IndexKey, key: BSONDocument)

    enum Wanted {
        /// The first key with enough documents before it.
        case reached
        /// The last key without enough documents before it.
        case notReached
    }

    /// Nil for an unknown index or an empty range.
    init?(
        _ collection: StoredCollection, _ keyIndex: String, _ range: KeyRange,
        isReached: @escaping (DocumentTotals) -> Bool
    ) {
        guard let index = collection.storedIndexes.first(where: { $0.spec.isNamed(keyIndex) }), !range.isEmpty else {
            return nil
        }
        self.collection = collection
        self.index = index
        self.range = range
        self.isReached = isReached
        indexing = collection.bulk.field.flatMap { BulkIndexing(index, field: $0) }
        firstNumber = indexing?.first(atLeast: range.lowBound) ?? 0
    }

    /// The matching key among stored documents and the one among generated documents.
    func both(_ wanted: Wanted) -> [Found] { [stored(wanted), generated(wanted)].compactMap { $0 } }

    private func stored(_ wanted: Wanted) -> Found? {
        let first = index.tree.totals(before: range.lowBound).count
        let end = index.tree.totals(before: range.highBound).count
        let reached = (first..<max(first, end)).partitioningIndex { rank in
            guard let entry = index.tree.entry(atRank: rank) else { return true }
            return isReached(before: entry.key, indexing?.first(atLeast: entry.key) ?? 0)
        }
        let rank = wanted == .reached ? reached : reached - 1
        guard rank >= first, rank < end, let entry = index.tree.entry(atRank: rank),
            let document = collection.records[RecordID(raw: entry.record)]
        else { return nil }
        return (entry.key, index.fields.keyDocument(of: document))
    }

    private func generated(_ wanted: Wanted) -> Found? {
        guard let indexing, let field = collection.bulk.field else { return nil }
        let numbers = indexing.numbers(in: range)
        // Not `partitioningIndex`: the range's count may not fit into an Int.
        var (low, high) = (numbers.lowerBound, numbers.upperBound)
        if indexing.order == .key {
            // The first and the last chunk are unbounded, and each probe visits all runs.
            low = min(high, collection.bulk.firstKey(from: low) ?? high)
            high = max(low, collection.bulk.lastKey(before: high).map { $0 + 1 } ?? low)
        }
        while low < high {
            let middle = low &+ Int64(bitPattern: UInt64(bitPattern: high &- low) >> 1)
            let key = indexing.indexKey(key: middle, number: middle)
            if isReached(before: key, indexing.first(atLeastKeyOf: middle)) {
                high = middle
            } else {
                low = middle &+ 1
            }
        }
        let found: Int64? =
            switch (wanted, indexing.order) {
            case (.reached, .key): collection.bulk.firstKey(from: low)
            case (.reached, .number): collection.bulk.firstNumber(from: low)
            case (.notReached, .key): collection.bulk.lastKey(before: low)
            case (.notReached, .number): collection.bulk.lastNumber(before: low)
            }
        guard let found, numbers.contains(found) else { return nil }
        let document: BSONDocument = ["_id": .objectID(BulkNumber.id(found)), field: .integer(found)]
        return (indexing.indexKey(key: found, number: found), index.fields.keyDocument(of: document))
    }

    /// - Parameter end: the first key or number of a generated document at or after the index key.
    private func isReached(before key: IndexKey, _ end: Int64) -> Bool {
        let real = index.tree.totals(from: range.lowBound, to: key)
        guard let indexing, firstNumber < end else { return isReached(real) }
        return isReached(real + collection.bulk.totals(within: firstNumber..<end, indexing.order))
    }
}
