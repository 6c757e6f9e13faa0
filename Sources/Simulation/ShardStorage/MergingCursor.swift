package import BSON
package import QueryLanguage

/// Iterates over the stored and the generated documents in one range of an index.
///
/// It takes no closure, so the optimiser does not copy its code into every scan.
package struct MergingCursor {
    private let records: RecordTree
    private let indexing: BulkIndexing?
    private let isReverse: Bool
    private var stored: IndexCursor
    private var generated: BulkStream?
    private var nextStored: (key: IndexKey, record: Int64)?
    private var nextGenerated: BulkStream.Item?

    @inline(never)
    package init(_ collection: StoredCollection, _ index: StoredIndex, _ range: KeyRange, reverse: Bool)
        throws(CommandError)
    {
        (records, isReverse) = (collection.records, reverse)
        indexing = try collection.bulkIndexing(of: index)
        stored = IndexCursor(index.tree, from: range.lowBound, to: range.highBound, reverse: reverse)
        generated = indexing.map {
            BulkStream(collection.bulk.runs, order: $0.order, within: $0.numbers(in: range), reverse: reverse)
        }
        nextStored = stored.next()
        nextGenerated = generated?.next()
    }

    /// Adds the number of examined keys to `keys`. Unless `seen` is nil, it skips those records and adds the new one.
    @inline(never)
    package mutating func next(seen: inout Set<Int64>?, keys: inout Int) -> (RecordID?, BSONDocument)? {
        while true {
            if let item = nextGenerated, comesFirst(item) {
                keys &+= 1
                nextGenerated = generated?.next()
                return (nil, item.run.document(rank: item.place.rank, batch: item.place.batch))
            }
            guard let entry = nextStored else { return nil }
            keys &+= 1
            nextStored = stored.next()
            let id = RecordID(raw: entry.record)
            if seen?.insert(entry.record).inserted ?? true, let document = records[id] { return (id, document) }
        }
    }

    /// The key of the next entry.
    package var key: IndexKey? {
        guard let item = nextGenerated, comesFirst(item) else { return nextStored?.key }
        return indexing?.indexKey(key: item.key, number: item.number)
    }

    private func comesFirst(_ item: BulkStream.Item) -> Bool {
        guard let key = nextStored?.key, let indexing else { return true }
        return (indexing.indexKey(key: item.key, number: item.number) < key) != isReverse
    }
}
