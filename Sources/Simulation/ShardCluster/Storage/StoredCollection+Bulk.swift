package import BSON
package import QueryLanguage
import SimKernel

extension StoredCollection {
    /// Stores the part of a batch whose keys are in a range of the index that begins with its field, or the whole batch if
    /// there is no such index. Returns the size of that part. The batch's numbers must be unused.
    ///
    /// Throws `BadValue` for an invalid batch, and `IllegalOperation` if an index cannot hold generated documents, or the
    /// collection has some of another field.
    @discardableResult
    package mutating func append(
        bulk batch: BulkBatch, range: KeyRange = .all
    ) throws(CommandError) -> DocumentTotals {
        try batch.validate()
        try checkHoldsBulk(field: batch.field)
        let shape = BulkShape(batch)
        let whole = BulkRun(shape: shape, ranks: 0..<batch.count, firstNumber: batch.firstNumber)
        let keys = storedIndexes.compactMap { BulkIndexing($0, field: batch.field) }.first { $0.order == .key }
        guard let run = whole.restricted(to: keys.map { whole.ranks(withKeys: $0.numbers(in: range)) } ?? whole.ranks)
        else { return DocumentTotals() }
        bulk.append(run)
        return run.totals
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

    package mutating func materialiseAll(limit: Int) throws(CommandError) {
        if bulkCount > limit { throw Self.tooManyGenerated(limit) }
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
    func checkTakesBulk(field: String) throws(CommandError) {
        guard options == nil else {
            throw .illegalOperation("\(namespace) is capped or has a validator, so it takes no generated documents")
        }
        try checkHoldsBulk(field: field)
    }

    func checkHoldsBulk(field: String) throws(CommandError) {
        if let other = bulk.field, other != field {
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
        .illegalOperation(
            "index \(name) cannot hold generated documents: it must not be unique, and may have their key only as its "
                + "first field, ascending")
    }

    private static func tooManyGenerated(_ limit: Int) -> CommandError {
        .exceededMemoryLimit(
            "this would turn more than \(limit) generated documents into stored ones; narrow the filter")
    }
}
