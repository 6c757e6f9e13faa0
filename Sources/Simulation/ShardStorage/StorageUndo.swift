package import BSON

/// Reverts one change of a collection on a shard.
///
/// Changes must be reverted in reverse order. The result equals the state before, including the order of scans, indexes and
/// totals, except that record IDs are not reused and an index that was multikey remains so.
package enum StorageUndo: Sendable {
    /// Reverts an insert.
    case remove(RecordID)
    /// Reverts an update or delete.
    case restore(BSONDocument, at: RecordID)
    /// Reverts a change of generated documents.
    case bulk(BulkSnapshot)
    /// Reverts the conversion of generated documents into stored ones.
    case generate(BulkSnapshot, instead: [RecordID])
}

/// The generated documents of a collection at some time. O(1), because it shares their storage.
package struct BulkSnapshot: Sendable {
    let store: BulkStore
}

extension StoredCollection {
    package mutating func undo(_ undo: StorageUndo) {
        switch undo {
        case .remove(let id): remove(id)
        case .restore(let document, let id): restore(document, at: id)
        case .bulk(let snapshot): restoreBulk(snapshot)
        case .generate(let snapshot, let ids):
            for id in ids.reversed() { remove(id) }
            restoreBulk(snapshot)
        }
    }

    /// Stores a document under its old record ID, and replaces the current one if there is any.
    ///
    /// Unique indexes are not checked, because the document was valid before. Does nothing for an ID that was never used.
    /// O(log n) per index.
    package mutating func restore(_ document: BSONDocument, at id: RecordID) {
        guard records.wasUsed(id) else { return }
        let current = records[id]
        let bytes = Int64(document.bytes.count)
        for index in storedIndexes.indices {
            guard let keys = storedIndexes[index].existingKeys(of: document) else { continue }
            let old = current.flatMap { storedIndexes[index].existingKeys(of: $0) }
            if old == keys {
                storedIndexes[index].resize(keys, record: id.raw, to: bytes)
            } else {
                if let old { storedIndexes[index].remove(old, record: id.raw) }
                storedIndexes[index].restore(keys, record: id.raw, bytes: bytes)
            }
        }
        records.put(document, at: id)
        realBytes &+= bytes &- Int64(current?.bytes.count ?? 0)
    }

    package var bulkSnapshot: BulkSnapshot { BulkSnapshot(store: bulk) }

    package mutating func restoreBulk(_ snapshot: BulkSnapshot) { bulk = snapshot.store }
}
