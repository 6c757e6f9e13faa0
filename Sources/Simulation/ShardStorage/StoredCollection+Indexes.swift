package import BSON
package import QueryLanguage
import SimKernel

extension StoredCollection {
    /// Builds an index; does nothing if the same one exists.
    ///
    /// If the index cannot hold generated documents, up to `materialiseLimit` of them are converted into stored ones.
    /// Throws `DuplicateKey` if a unique index is impossible, and the server's errors for conflicting names or keys.
    package mutating func createIndex(_ spec: IndexSpec, materialiseLimit: Int) throws(CommandError) {
        if try spec.exists(among: indexes) { return }
        var index = try StoredIndex(spec, hash: hash)
        var staged = self
        if let field = bulk.field, BulkIndexing(index, field: field) == nil {
            try staged.materialiseAll(limit: materialiseLimit)
        }
        WorkMeter.spend(2 * staged.realCount)
        try staged.records.visit { (id, document) throws(CommandError) in
            let keys = try index.definition.keys(of: document)
            if document.bytes.count > 1_024 { try WorkMeter.charge(writing: document.bytes.count / 1_024) }
            if let key = index.insert(keys, record: id.raw, bytes: Int64(document.bytes.count)) {
                throw index.duplicate(document, of: key, namespace: namespace)
            }
            return true
        }
        staged.storedIndexes.append(index)
        self = staged
    }

    /// Throws `IndexNotFound` for an unknown name.
    package mutating func changeIndex(
        _ name: String, _ body: (inout IndexSpec) -> Void
    ) throws(CommandError) {
        storedIndexes[try position(ofIndex: name)].change(body)
    }

    /// The `_id`s of the documents that share a key of an index, by key.
    package func duplicates(inIndex name: String) throws(CommandError) -> [[BSONValue]] {
        let tree = storedIndexes[try position(ofIndex: name)].tree
        var groups: [[BSONValue]] = []
        var cursor = IndexCursor(tree, from: KeyRange.all.lowBound, to: KeyRange.all.highBound)
        var last: (key: IndexKey, id: BSONValue)?
        var isInGroup = false
        while let entry = cursor.next() {
            let id = records[RecordID(raw: entry.record)]?["_id"] ?? .null
            if let last, last.key == entry.key {
                if isInGroup { groups[groups.count - 1].append(id) } else { groups.append([last.id, id]) }
                isInGroup = true
            } else {
                isInGroup = false
            }
            last = (entry.key, id)
        }
        return groups
    }

    /// Throws `IndexNotFound` for an unknown name and `InvalidOptions` for `_id_`.
    package mutating func dropIndex(_ name: String) throws(CommandError) {
        let position = try position(ofIndex: name)
        if position == 0 { throw .invalidOptions("cannot drop _id index") }
        storedIndexes.remove(at: position)
    }
}
