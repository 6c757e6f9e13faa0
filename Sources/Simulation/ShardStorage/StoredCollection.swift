package import BSON
package import QueryLanguage

/// A collection on one shard: stored documents with their indexes, and runs of generated documents.
///
/// Copies share everything; a write copies the few blocks that it changes.
package struct StoredCollection: Sendable {
    /// "database.collection".
    package var namespace: String
    package let uuid: [UInt8]
    package var records = RecordTree()
    /// The indexes, with the `_id` index first.
    package var storedIndexes: [StoredIndex]
    package var bulk = BulkStore()
    /// BSON bytes of the stored documents.
    package internal(set) var realBytes: Int64 = 0
    package var files = FileSizes()
    let hash: HashedKeyFunction
    /// Nil where all options are the defaults.
    package var options: CollectionOptions?
    package var weight: SampleWeight

    /// An empty collection with `_id_` and the given indexes.
    package init(
        namespace: String, uuid: [UInt8], indexes: [IndexSpec] = [], options: CollectionOptions? = nil,
        weight: SampleWeight = SampleWeight(), hash: @escaping HashedKeyFunction
    ) throws(CommandError) {
        self.namespace = namespace
        self.uuid = uuid
        self.options = options
        self.weight = weight
        self.hash = hash
        storedIndexes = [try StoredIndex(.id(options?.collation ?? .simple), hash: hash)]
        for spec in indexes where spec.name != IndexSpec.id.name {
            storedIndexes.append(try StoredIndex(spec, hash: hash))
        }
    }

    package var realCount: Int { records.count }
    package var bulkCount: Int { bulk.totals.count }
    package var count: Int { realCount &+ bulkCount }
    /// BSON bytes of all documents, stored and generated.
    package var dataBytes: Int64 { realBytes &+ bulk.totals.bytes }
    package var indexes: [IndexSpec] { storedIndexes.map(\.spec) }

    /// The bytes that the collection counts toward the sandbox's memory limit.
    package var modelBytes: Int64 {
        realBytes + 64 * Int64(records.count) + 48 * Int64(indexEntries) + 160 * Int64(bulk.runs.count)
    }

    private var indexEntries: Int {
        var entries = 0
        // Iterating over the indexes themselves would copy each.
        for place in 0..<storedIndexes.count { entries += storedIndexes[place].tree.count }
        return entries
    }

    /// The weighted size of an index as the server would report it: keys and record IDs, including those of generated
    /// documents.
    package func indexBytes(_ name: String) -> Int64 {
        guard let index = storedIndexes.first(where: { $0.spec.isNamed(name) }) else { return 0 }
        return bytes(ofEntries: index.tree.count &+ bulkCount)
    }

    private func bytes(ofEntries count: Int) -> Int64 { weight.scaled(24 * Int64(count)) }

    @inline(__always)
    package var totalIndexBytes: Int64 { bytes(ofEntries: indexEntries &+ bulkCount &* storedIndexes.count) }

    package func document(_ id: RecordID) -> BSONDocument? { records[id] }

    /// The stored document with this `_id`; nil for a generated one.
    package func record(withID id: BSONValue) -> RecordID? {
        storedIndexes[0].tree.firstRecord(key(ofID: id)).map(RecordID.init(raw:))
    }

    /// The key in the `_id` index.
    package func key(ofID id: BSONValue) -> IndexKey { IndexKey(options?.collation.key(id) ?? id) }

    package func position(ofIndex name: String) throws(CommandError) -> Int {
        guard let position = storedIndexes.firstIndex(where: { $0.spec.isNamed(name) }) else {
            throw CommandError(.indexNotFound, "index not found with name [\(name)]")
        }
        return position
    }
}
