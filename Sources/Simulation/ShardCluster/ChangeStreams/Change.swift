package import BSON
package import QueryLanguage
package import ShardStorage
import SimKernel

/// A write as change streams see it. Oplog entries without a `Change`, such as those of migrations, cause no event.
///
/// The large cases are indirect, because the oplog keeps a change for every inserted document.
package enum Change: Sendable {
    case insert
    case update(UpdateStyle, before: BSONDocument)
    case delete(BSONDocument)
    /// One insert for each of these ranks in a load's bulk batch.
    indirect case generated(BulkBatch, ranks: [Range<Int64>])
    indirect case transaction(SessionID, number: Int64, [TransactionOperation])
    indirect case definition(DefinitionChange)
}

/// A change of a collection, a view or a database itself.
package struct DefinitionChange: Sendable {
    /// The event's `operationType`.
    enum Kind: String, Sendable {
        case drop, rename, dropDatabase
        case create, createIndexes, dropIndexes, modify, shardCollection, refineCollectionShardKey, reshardCollection

        var needsExpandedEvents: Bool { self != .drop && self != .rename && self != .dropDatabase }
    }

    let kind: Kind
    /// The event's `operationDescription`.
    var description: BSONDocument?
    /// The UUID of a collection that is no longer stored under the entry's name.
    var uuid: [UInt8]?
    var newName: Namespace?
    /// Further fields of an expanded event.
    var fields = BSONDocument()
    /// Another shard's entry reports the same change, so routers skip this one.
    var isRepeated = false
    /// For an entry of `Cluster.catalogChanges`: the shard whose members report it.
    var shard: ShardID?
}

/// A change, and the facts about its collection at that time which an event needs. Events are built when they are read.
final class ChangeRecord: Sendable {
    let change: Change
    let wallTime: Micros
    let uuid: [UInt8]?
    let shardKey: ShardKeyPattern?
    /// Whether `changeStreamPreAndPostImages` was enabled.
    let hasImages: Bool

    init(_ change: Change, wallTime: Micros, uuid: [UInt8]?, shardKey: ShardKeyPattern?, hasImages: Bool) {
        self.change = change
        self.wallTime = wallTime
        self.uuid = uuid
        self.shardKey = shardKey
        self.hasImages = hasImages
    }

    var definition: DefinitionChange? { if case .definition(let definition) = change { definition } else { nil } }
}

extension Change {
    static func definition(_ kind: DefinitionChange.Kind, _ description: BSONDocument) -> Change {
        .definition(DefinitionChange(kind: kind, description: description))
    }
}

extension Cluster {
    func changeRecord(_ change: Change, in name: Namespace, on shard: ShardID) -> ChangeRecord {
        let stored = shards[shard.slot].collections.read(name) { ($0.uuid, $0.options?.recordsImages ?? false) }
        let shardKey = catalog.collections.read(name) { $0.unsplittable ? nil : $0.pattern }
        return ChangeRecord(
            change, wallTime: wallClock(on: shard), uuid: stored?.0, shardKey: shardKey ?? nil,
            hasImages: stored?.1 ?? false)
    }

    /// Records a change of the catalog that has no entry in a shard's oplog.
    ///
    /// - Parameter time: The cluster time that the command assigned to the change; nil allocates a new one.
    mutating func recordCatalogChange(_ change: DefinitionChange, of name: Namespace, at time: BSONTimestamp? = nil) {
        guard let shard = catalog.database(name.database)?.primary else { return }
        var change = change
        change.shard = shard
        let optime = OpTime(timestamp: time ?? clock.tick(at: now), term: 0)
        catalogChanges.append(
            OplogEntry(
                optime: optime, operation: .command, namespace: name.text, object: change.description ?? [:],
                record: changeRecord(.definition(change), in: name, on: shard)))
    }
}
