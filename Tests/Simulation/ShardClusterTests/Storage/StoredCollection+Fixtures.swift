import BSON
import QueryLanguage

@testable import ShardCluster
@testable import ShardStorage

extension StoredCollection {
    /// Stores the part of a batch whose keys are in a range of the index that begins with its field, or the whole batch if
    /// there is no such index. Returns the size of that part. The batch's numbers must be unused.
    ///
    /// Throws `BadValue` for an invalid batch, and `IllegalOperation` if an index cannot hold generated documents, or the
    /// collection has some of another field.
    @discardableResult
    mutating func append(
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

    /// Removes and returns the documents of a range.
    mutating func extract(range: KeyRange, keyIndex: String) throws(CommandError) -> RangePayload {
        let payload = try payload(of: range, keyIndex: keyIndex)
        try remove(range: range, keyIndex: keyIndex)
        return payload
    }
}
