package import BSON
import ShardStorage
package import SimKernel

/// A multi-document transaction.
package struct Transaction: Sendable {
    package enum State: String, Sendable, Hashable {
        case inProgress
        case committing
        case committed
        case aborted
    }

    let serial: UInt32
    package let session: SessionID
    package let number: Int64
    package let startedAt: Micros
    let level: ReadConcern.Level
    package let readTimestamp: BSONTimestamp
    /// With read concern snapshot, all shards' stores at the start, by slot.
    var snapshot: [NamespaceMap<StoredCollection>]
    package internal(set) var state = State.inProgress
    /// In the order of their first statement; the first one coordinates.
    package internal(set) var participants: [Participant] = []
    package internal(set) var commitType: CommitType?
    package internal(set) var coordinator: Coordinator?
    /// The router of its first statement.
    let router: Int
    /// The total duration of its statements.
    var activeTime: Micros = 0
    /// The earliest time at which a participant's transactionLifetimeLimitSeconds expires.
    var expiresAt: Micros
    /// The commitTransaction commands that wait for the outcome.
    var waiting: [OperationID] = []
    /// The collections that its statements have used.
    var used: [Namespace] = []

    /// How a router commits a transaction; depends on its participants.
    package enum CommitType: String, Sendable, Hashable, CaseIterable {
        case noShards, singleShard, singleWriteShard, readOnly, twoPhaseCommit
    }

    /// As printed in the server's messages.
    var text: String { "{ txnNumber: \(number) }" }
}

/// A shard's part of a transaction: a private copy of the store, and the changes to it.
///
/// The copies are copy-on-write.
package struct Participant: Sendable {
    package enum State: String, Sendable, Hashable {
        case inProgress
        case prepared
        case committed
        case aborted
    }

    package let shard: ShardID
    /// The term of its primary. Until it is prepared, other primaries do not know about it.
    let term: Int64
    let base: NamespaceMap<StoredCollection>
    var view: NamespaceMap<StoredCollection>
    package var operations: [TransactionOperation] = []
    /// The collections of `operations`, in the order of their first writes.
    var written: [Namespace] = []
    var locks: [LockKey] = []
    package internal(set) var state = State.inProgress
    var prepared: OpTime?
    var committed: OpTime?

    package var isReadOnly: Bool { operations.isEmpty }
}

/// A change that a transaction applies when it commits.
package struct TransactionOperation: Sendable {
    let operation: OplogOperation
    let namespace: Namespace
    package let object: BSONDocument
    let target: BSONDocument?
    /// The document in the transaction's snapshot.
    let before: BSONDocument?
    /// What change streams report after the commit.
    let record: ChangeRecord?

    var logged: TransactionLog.Change { TransactionLog.Change(operation, in: namespace, before: before, after: object) }

    /// An element of an applyOps entry.
    var document: BSONDocument {
        var document: BSONDocument = [
            "op": .string(operation.rawValue), "ns": .string(namespace.text), "o": .document(object),
        ]
        if let target { document.append("o2", .document(target)) }
        return document
    }
}

/// A lock on a key of a unique index on a shard, usually an `_id`.
struct LockKey: Sendable, Hashable {
    let shard: ShardID
    let namespace: Namespace
    let index: String
    let key: IndexKey
}

/// A finished transaction, for views and `cluster.transactions()`.
package struct TransactionRecord: Sendable, Hashable {
    package let session: SessionID
    package let number: Int64
    package let start: Micros
    package let end: Micros
    package let isCommitted: Bool
    package let commitType: Transaction.CommitType?
    package let coordinator: ShardID?
    package let participants: [ShardID]
    package let writers: [ShardID]
    /// Whether a new coordinator finished it after a failover.
    package let hasRecovered: Bool
    /// The name of the error that aborted it.
    package let reason: String
}
