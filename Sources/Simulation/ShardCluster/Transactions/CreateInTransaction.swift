import BSON
import QueryLanguage
import ShardStorage

/// Creation of collections and indexes inside a transaction. It is limited to one shard and takes effect at the commit.
extension Cluster {
    /// Enters the transaction's view of the database's primary shard, where its own new collections are.
    mutating func enterPrimary(of name: Namespace) throws(CommandError) {
        if let primary = primaryInTransaction(of: name) { try enter(primary, for: name) }
    }

    /// The primary shard of an unsharded collection's database; nil outside of transactions.
    func primaryInTransaction(of name: Namespace) -> ShardID? {
        running.transaction == nil || catalog.collections.contains(name)
            ? nil : catalog.database(name.database)?.primary
    }

    /// A transaction can create indexes only on empty collections that it has created.
    ///
    /// - Throws: OperationNotSupportedInTransaction (263).
    func requireIndexableInTransaction(_ name: Namespace) throws(CommandError) {
        guard let serial = running.transaction?.serial, let transaction = transactions[serial] else { return }
        let isNew = transaction.participants.contains { participant in
            participant.operations.contains { $0.createsCollection && $0.namespace == name }
        }
        guard isNew else {
            throw .operationNotSupportedInTransaction(
                "Cannot create new indexes on existing collection \(name) in a multi-document transaction.")
        }
        guard firstShare(of: name)?.count == 0 else {
            throw .operationNotSupportedInTransaction(
                "Cannot create new indexes on non-empty collection \(name) in a multi-document transaction.")
        }
    }
}

extension Participant {
    var createsCollections: Bool { operations.contains(where: \.createsCollection) }
}

extension TransactionOperation {
    var createsCollection: Bool { operation == .command && object["create"] != nil }
}
