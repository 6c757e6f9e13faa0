package import BSON
package import QueryLanguage
import SimKernel
import Wording

extension StoredCollection {
    package var withoutBulk: StoredCollection {
        var copy = self
        copy.bulk = BulkStore()
        return copy
    }

    /// Converts matching generated documents into stored ones, so that they can be changed. Returns their new record IDs.
    ///
    /// Throws `ExceededMemoryLimit` and changes nothing if more than `limit` match.
    @discardableResult
    package mutating func materialise(
        _ access: Access, limit: Int, where matches: (BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) -> [RecordID] {
        if bulk.isEmpty { return [] }
        var ids: [Int64] = []
        var overflows = false
        try forEach(access) { (record, document) throws(CommandError) in
            guard record == nil else { return true }
            let isMatch = try matches(document)
            try WorkMeter.charge(writing: 1, addedBytes: isMatch ? document.bytes.count : 0)
            guard isMatch else { return true }
            guard ids.count < limit else {
                overflows = true
                return false
            }
            if let number = document["_id"]?.objectID.flatMap(BulkNumber.number) { ids.append(number) }
            return true
        }
        if overflows { throw Self.tooManyGenerated(limit) }
        return try materialise(numbers: ids)
    }

    package mutating func materialise(_ selection: BulkSelection, limit: Int) throws(CommandError) {
        if selection.count > limit { throw Self.tooManyGenerated(limit) }
        let bytes = selection.selectedRuns.reduce(0) { $0 + Int($1.totals.bytes) }
        try WorkMeter.charge(writing: selection.count, addedBytes: bytes)
        _ = try materialise(numbers: (0..<selection.count).map { selection[$0].item.number })
    }

    package mutating func materialiseAll(limit: Int) throws(CommandError) {
        guard bulkCount <= limit else {
            throw Self.tooManyGenerated(
                limit, advice: "Run it on a smaller collection, or on an empty one before its load starts.")
        }
        try materialise(.collectionScan, limit: limit) { _ in true }
    }

    private mutating func materialise(numbers: [Int64]) throws(CommandError) -> [RecordID] {
        var places: [BulkPosition] = []
        for number in numbers {
            for (index, run) in bulk.runs.enumerated() {
                guard let (batch, rank) = run.place(of: number) else { continue }
                places.append(BulkPosition(run: index, batch: batch, rank: rank))
                break
            }
        }
        places.sort()
        let runs = bulk.runs
        bulk.remove(places)
        var records: [RecordID] = []
        for place in places {
            records.append(try insert(runs[place.run].document(rank: place.rank, batch: place.batch)))
        }
        return records
    }

    /// Throws `IllegalOperation` if the collection cannot take a bulk batch. A collection with options, such as a cap
    /// or a validator, needs its documents inserted one by one.
    package func checkTakesBulk(field: String) throws(CommandError) {
        guard options == nil else {
            throw .illegalOperation("\(namespace) is capped or has a validator, so it takes no generated documents")
        }
        try checkHoldsBulk(field: field)
    }

    func checkHoldsBulk(field: String) throws(CommandError) {
        // An index that cannot hold generated documents would have turned them into stored ones.
        if bulk.field == field { return }
        if let other = bulk.field {
            throw .illegalOperation("\(namespace) holds generated documents keyed by \(other), not \(field)")
        }
        for index in storedIndexes {
            if BulkIndexing(index, field: field) == nil { throw bulkIndexError(index.spec.name) }
        }
    }

    /// The positions of generated documents in an index; nil if there are none. Throws if the index cannot hold them.
    func bulkIndexing(of index: StoredIndex) throws(CommandError) -> BulkIndexing? {
        guard let field = bulk.field else { return nil }
        guard let indexing = BulkIndexing(index, field: field) else { throw bulkIndexError(index.spec.name) }
        return indexing
    }

    func bulkIndexError(_ name: String) -> CommandError {
        .beyondLimit(
            .illegalOperation, "cannot distribute a load's generated documents by the index \(name)",
            advice: "Use the load's key as the shard key, or insert the documents with insertMany.")
    }

    private static func tooManyGenerated(
        _ limit: Int, advice: String = "Use a filter that matches fewer documents, or drop the collection."
    ) -> CommandError {
        .beyondLimit(
            .exceededMemoryLimit,
            "would have to store a load's generated documents individually, and its limit for this command is \(Figure.grouped(Double(limit))) per shard",
            advice: advice)
    }
}
