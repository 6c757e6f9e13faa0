package import BSON
package import QueryLanguage

extension StoredCollection {
    /// How documents are accessed.
    package enum Access: Sendable, Hashable {
        /// Stored documents in order of insertion, then generated ones.
        case collectionScan
        /// In index order. Ranges must not overlap, and must be in the order of the scan.
        case index(String, ranges: [KeyRange], reverse: Bool)
    }

    /// Visits documents until `body` returns false; generated ones have no record ID.
    ///
    /// Of documents with equal keys, stored ones come first in order of insertion, then generated ones by number; a reverse
    /// scan has exactly the opposite order. Throws if the index cannot hold the collection's generated documents.
    package func forEach(
        _ access: Access, _ body: (RecordID?, BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) {
        var keys = 0
        try forEach(access, keys: &keys, body)
    }

    /// Like `forEach(_:_:)`, but also adds the number of examined index keys to `keys`.
    package func forEach(
        _ access: Access, keys: inout Int, _ body: (RecordID?, BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) {
        switch access {
        case .collectionScan:
            try scan(body)
        case .index(let name, let ranges, let reverse):
            let position = try position(ofIndex: name)
            if bulk.isEmpty, !storedIndexes[position].isMultikey {
                return try walkStored(storedIndexes[position].tree, ranges, reverse: reverse, &keys, body)
            }
            var seen: Set<Int64>? = storedIndexes[position].isMultikey ? [] : nil
            for range in ranges where !range.isEmpty {
                var cursor = try MergingCursor(self, storedIndexes[position], range, reverse: reverse)
                while let (id, document) = cursor.next(seen: &seen, keys: &keys) {
                    guard try body(id, document) else { return }
                }
            }
        }
    }

    /// Up to `maximum` documents with a value in a field, by an ascending single-field index.
    ///
    /// Nil if there is no such index, or it is multikey.
    package func documents(with key: KeyString, in field: String, maximum: Int) -> [BSONDocument]? {
        guard let position = position(ofAscending: field), !storedIndexes[position].isMultikey,
            storedIndexes[position].isComplete
        else { return nil }
        var found: [BSONDocument] = []
        guard bulk.isEmpty else {
            let access = Access.index(storedIndexes[position].spec.name, ranges: [.prefix(key)], reverse: false)
            let isRead: Void? = try? forEach(access) { (_, document) in
                found.append(document)
                return found.count < maximum
            }
            return isRead.map { found }
        }
        let key = IndexKey(key)
        var cursor = IndexCursor(storedIndexes[position].tree, from: key, to: nil)
        while found.count < maximum, let record = cursor.nextRecord(of: key) {
            if let document = records[RecordID(raw: record)] { found.append(document) }
        }
        return found
    }

    package func position(ofAscending field: String) -> Int? {
        for place in storedIndexes.indices where storedIndexes[place].definition.isAscending(on: field) { return place }
        return nil
    }

    private func scan(_ body: (RecordID?, BSONDocument) throws(CommandError) -> Bool) throws(CommandError) {
        let isUnfinished = try records.visit { (id, document) throws(CommandError) in try body(id, document) }
        guard isUnfinished else { return }
        for run in bulk.runs {
            for batch in 0..<run.repeats {
                for rank in run.ranks {
                    guard try body(nil, run.document(rank: rank, batch: batch)) else { return }
                }
            }
        }
    }

    /// Fast path for an index that is not multikey, in a collection without generated documents.
    private func walkStored(
        _ tree: IndexTree, _ ranges: [KeyRange], reverse: Bool, _ keys: inout Int,
        _ body: (RecordID?, BSONDocument) throws(CommandError) -> Bool
    ) throws(CommandError) {
        for range in ranges {
            var cursor = IndexCursor(tree, from: range.lowBound, to: range.highBound, reverse: reverse)
            while let entry = cursor.next() {
                keys &+= 1
                let id = RecordID(raw: entry.record)
                guard let document = records[id] else { continue }
                guard try body(id, document) else { return }
            }
        }
    }
}
