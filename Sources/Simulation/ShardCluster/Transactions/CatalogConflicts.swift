import BSON
import QueryLanguage

/// Conflicts between a transaction's writes and changes to a collection or its indexes.
extension Cluster {
    /// The error of a write by the running transaction; nil if it may proceed.
    ///
    /// WriteConflict (112) if the collection has changed since the transaction's snapshot. LockTimeout (24) if a change
    /// is waiting for another transaction, because later writers queue behind it.
    func catalogConflict(writing name: Namespace, on shard: ShardID) -> CommandError? {
        guard rules.conflictsWithCatalogChanges, let active, let transaction = transactions[active.serial],
            let participant = transaction.participants.first(where: { $0.shard == shard }),
            !participant.written.contains(name),
            let displaced = active.displaced.first(where: { $0.shard == shard })
        else { return nil }
        let (seen, current) = (participant.base[name], displaced.collections[name])
        if seen?.uuid != current?.uuid || seen?.indexes != current?.indexes
            || seen?.options?.document != current?.options?.document
        {
            return CommandError.writeConflict(
                "Unable to write to collection '\(name)' due to catalog changes; please retry the operation"
            ).labelled(.transient)
        }
        guard hasBlockedChange(of: name), !transaction.hasWritten(to: name) else { return nil }
        let timeout = parameter(.maxTransactionLockRequestTimeoutMillis, of: .shard(shard)).int64 ?? 0
        return CommandError(
            code: 24, codeName: "LockTimeout", message: "Unable to acquire IX lock on '\(name)' within \(timeout)ms."
        ).labelled(.transient)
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
