import BSON
import QueryLanguage
import ShardStorage

/// Conflicts between a transaction and changes to a collection or its indexes.
extension Cluster {
    /// What has happened to a collection since a transaction's snapshot.
    private enum CatalogChange { case unchanged, created, modified }

    /// Enters the running transaction's view of a shard for a statement, which fails if the collection has changed,
    /// whether or not a document matches.
    mutating func enter(_ shard: ShardID, for name: Namespace, _ request: CommandRequest) throws(CommandError) {
        guard running.transaction != nil else { return }
        try enter(shard, for: name)
        let isWrite = request.traits.contains(.changesDocuments)
        let conflict = isWrite ? catalogConflict(writing: name, on: shard) : catalogConflict(reading: name, on: shard)
        if let error = conflict ?? snapshotError(using: name, on: shard, request) {
            running.failTransaction(with: error)
            throw error
        }
        guard let serial = running.transaction?.serial else { return }
        transactions.update(serial) { if !$0.used.contains(name) { $0.used.append(name) } }
    }

    private func catalogConflict(reading name: Namespace, on shard: ShardID) -> CommandError? {
        guard let active = running.transaction, let transaction = transactions[active.serial] else { return nil }
        return lockTimeout(of: transaction, using: name, on: shard)
    }

    /// The error of a write by the running transaction; nil if it may proceed.
    ///
    /// WriteConflict (112) if the collection has changed since the transaction's snapshot. LockTimeout (24) if a change
    /// is waiting for another transaction.
    func catalogConflict(writing name: Namespace, on shard: ShardID) -> CommandError? {
        guard let (change, transaction) = catalogChange(of: name, on: shard) else { return nil }
        // A transaction creates its own copy of a new unsharded collection, and so fails only at its commit.
        if change == .modified || change == .created && catalog.collections.contains(name) {
            return CommandError(
                .writeConflict,
                "Unable to write to collection '\(name)' due to catalog changes; please retry the operation"
            ).labelled(.transient)
        }
        return lockTimeout(of: transaction, using: name, on: shard)
    }

    /// A transaction that has not locked a collection yet queues behind a waiting change of it.
    private func lockTimeout(of transaction: Transaction, using name: Namespace, on shard: ShardID) -> CommandError? {
        guard !transaction.used.contains(name), !transaction.hasWritten(to: name), hasBlockedChange(of: name) else {
            return nil
        }
        let timeout = parameter(.maxTransactionLockRequestTimeoutMillis, of: .shard(shard)).int64 ?? 0
        return CommandError(.lockTimeout, "Unable to acquire IX lock on '\(name)' within \(timeout)ms.").labelled(
            .transient)
    }

    /// SnapshotUnavailable (246): a routed statement needs the latest definition of an unsharded collection.
    private func snapshotError(using name: Namespace, on shard: ShardID, _ request: CommandRequest) -> CommandError? {
        guard request.isOnRouter, topology.sharded, !catalog.collections.contains(name),
            let (change, transaction) = catalogChange(of: name, on: shard),
            change == .modified || change == .created && transaction.level != .snapshot
        else { return nil }
        return CommandError(
            .snapshotUnavailable,
            "Collection \(name) has undergone a catalog change and no longer satisfies the requirements for "
                + "the current transaction."
        ).labelled(.transient)
    }

    /// Nil outside of transactions, and once the running one has locked the collection by writing to it.
    private func catalogChange(of name: Namespace, on shard: ShardID) -> (CatalogChange, Transaction)? {
        guard let active = running.transaction,
            let transaction = transactions[active.serial],
            let participant = transaction.participants.first(where: { $0.shard == shard }),
            !participant.written.contains(name),
            let displaced = active.displaced.first(where: { $0.shard == shard })
        else { return nil }
        let (seen, current) = (participant.base[name], displaced.collections[name])
        guard let seen else { return (current == nil ? .unchanged : .created, transaction) }
        guard let current, seen.uuid == current.uuid, seen.indexes == current.indexes,
            seen.options?.document == current.options?.document
        else { return (.modified, transaction) }
        return (.unchanged, transaction)
    }

    /// - Throws: WriteConflict (112) if another client has created a collection that the participant creates.
    func requireUnusedNames(for participant: Participant) throws(CommandError) {
        for change in participant.operations
        where change.createsCollection && self[participant.shard].collections[change.namespace] != nil {
            throw CommandError(.writeConflict, "Collection namespace '\(change.namespace)' is already in use.")
                .labelled(.transient)
        }
    }

    /// Whether a command changes the definition of a collection that an open transaction has written to.
    func changesCollectionInUse(_ request: CommandRequest) -> Bool {
        guard request.traits.contains(.changesCollection) else { return false }
        return transactions.open.contains { transaction in
            transaction.participants.contains { $0.written.contains(where: request.changes) }
        }
    }

    private func hasBlockedChange(of name: Namespace) -> Bool {
        operations.ids.contains { operation in
            guard case .blocked(let blocked) = operations[operation], let command = blocked.command.firstKey else {
                return false
            }
            let request = CommandRequest(
                calledAs: command, document: blocked.command, database: blocked.database, node: blocked.node,
                client: blocked.client)
            return request.traits.contains(.changesCollection) && request.changes(name)
        }
    }
}

extension Transaction {
    fileprivate func hasWritten(to name: Namespace) -> Bool {
        participants.contains { $0.written.contains(name) }
    }
}

extension CommandRequest {
    /// Whether this command, which has the trait `changesCollection`, affects a collection.
    fileprivate func changes(_ collection: Namespace) -> Bool {
        let subject = target.string ?? ""
        return collection.text == subject || collection == Namespace(database, subject)
            || (name == "dropDatabase" && collection.database == database) || collection.database == subject
    }
}
