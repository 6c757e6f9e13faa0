package import BSON
package import QueryLanguage
import SimKernel

/// The documents of a key range for another shard: stored ones in key order, generated ones as runs.
package struct RangePayload: Sendable {
    package internal(set) var documents: [BSONDocument] = []
    package var runs: [BulkRun] = []

    package var totals: DocumentTotals {
        let real = documents.reduce(DocumentTotals()) {
            $0 + DocumentTotals(count: 1, bytes: Int64($1.bytes.count))
        }
        return runs.reduce(real) { $0 + $1.totals }
    }
}

extension StoredCollection {
    /// Copies the documents of a range, for a migration.
    package func payload(of range: KeyRange, keyIndex: String) throws(CommandError) -> RangePayload {
        let index = storedIndexes[try position(ofIndex: keyIndex)]
        var payload = RangePayload()
        var cursor = IndexCursor(index.tree, from: range.lowBound, to: range.highBound)
        var seen: Set<Int64>? = index.isMultikey ? [] : nil
        while let entry = cursor.next() {
            if seen?.insert(entry.record).inserted == false { continue }
            if let document = records[RecordID(raw: entry.record)] { payload.documents.append(document) }
        }
        WorkMeter.spend(payload.documents.count)
        if let indexing = try bulkIndexing(of: index) {
            payload.runs = bulk.runs(withKeys: try keys(in: range, indexing, keyIndex))
        }
        return payload
    }

    /// Removes the documents of a range, for the range deleter.
    package mutating func remove(range: KeyRange, keyIndex: String) throws(CommandError) {
        let index = storedIndexes[try position(ofIndex: keyIndex)]
        if let indexing = try bulkIndexing(of: index) {
            files.grow(to: dataBytes)
            bulk.remove(withKeys: try keys(in: range, indexing, keyIndex))
        }
        var cursor = IndexCursor(index.tree, from: range.lowBound, to: range.highBound)
        while let entry = cursor.next() { remove(RecordID(raw: entry.record)) }
    }

    /// The integer keys in a range of the key index. If all generated documents have the same index key, the result
    /// covers all keys or none.
    func keys(
        in range: KeyRange, _ indexing: BulkIndexing, _ name: String
    ) throws(CommandError) -> Range<Int64> {
        let numbers = indexing.numbers(in: range)
        if indexing.order == .key { return numbers }
        if name == IndexSpec.id.name { throw bulkIndexError(name) }
        return numbers.isEmpty ? 0..<0 : .min..<(.max)
    }

    /// Inserts all documents or, if one of them is refused, none. An index that has seen an array among them remains multikey,
    /// as on the server.
    ///
    /// - Throws: DuplicateKey (11000): `_id` is unique on a shard, not in a sharded collection.
    package mutating func absorb(_ payload: RangePayload) throws(CommandError) {
        if let run = payload.runs.first { try checkHoldsBulk(field: run.shape.field) }
        WorkMeter.spend(4 * payload.documents.count)
        var taken: [RecordID] = []
        taken.reserveCapacity(payload.documents.count)
        for document in payload.documents {
            do throws(CommandError) { taken.append(try insert(storable: document)) } catch {
                for record in taken { remove(record) }
                throw error
            }
        }
        for run in payload.runs { bulk.append(run) }
    }
}
