import BSON
import ShardStorage
package import SimKernel

/// A shard: a replica set, its data, and the orphaned ranges that it still stores.
package struct Shard: Sendable {
    package enum State: Sendable, Hashable {
        case active
        case draining(since: Micros)
        case removed
        /// A replica set that the learner has initiated but not added to the cluster.
        case unattached

        package var isPresent: Bool { self != .removed && self != .unattached }
    }

    package let id: ShardID
    package internal(set) var name: String
    package var state: State = .active
    /// `tags` in config.shards, sorted.
    package var zones: [String] = []
    package var replicaSet: ReplicaSet
    /// The data and oplog of the acting member, which commands read and write.
    package internal(set) var history: History
    /// Histories of members that have diverged from the acting member's, or are ahead of it.
    package internal(set) var branches: [History] = []
    /// The acting member: the primary, or the last primary if there is none.
    package internal(set) var acting = 0
    var nextHistory: UInt32 = 2
    /// Past rollbacks, oldest first.
    package internal(set) var rollbacks = PersistentArray<RollbackRecord>()
    var earlyAcknowledgements = EarlyAcknowledgements()
    var backups: BackupMarks = BackupMarks()
    package var orphans: [OrphanRange] = []
    /// Users of the replica set itself, which exist only in a cluster that the learner has built.
    var users = UserDirectory()
    package internal(set) var joinedAt: Micros
    /// The shard's number in the order in which shards were added.
    package internal(set) var order: Int

    package init(id: ShardID, name: String, replicaSet: ReplicaSet, joinedAt: Micros, order: Int) {
        self.id = id
        self.name = name
        self.replicaSet = replicaSet
        history = History(root: replicaSet.members.first?.applied ?? .none)
        self.joinedAt = joinedAt
        self.order = order
    }

    package var isDraining: Bool {
        if case .draining = state { true } else { false }
    }

    /// Whether it is currently a shard of the cluster.
    package var isPresent: Bool { state.isPresent }

    /// Bytes of the oplogs, and of old versions of documents that a rollback may need.
    package var logBytes: Int64 {
        branches.reduce(history.oplog.bytes + history.undo.bytes) { $0 + $1.oplog.bytes + $1.undo.bytes }
    }

    /// The weighted BSON bytes of all stored documents, including orphans.
    package var dataBytes: Int64 {
        var sum: Int64 = 0
        collections.forEachValue { sum += $0.weightedBytes }
        return sum
    }
}
