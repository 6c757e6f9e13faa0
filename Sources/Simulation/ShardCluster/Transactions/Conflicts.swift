package import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// Adds a change to the running transaction instead of the oplog, and locks its keys.
    ///
    /// A key that another transaction has locked, or that has changed since this one's snapshot, is a write conflict:
    /// the first writer wins.
    mutating func collect(
        _ operation: OplogOperation, in name: Namespace, _ object: BSONDocument, target: BSONDocument?,
        _ record: ChangeRecord?, on shard: ShardID
    ) {
        if operation != .noop, running.transaction?.failure == nil,
            let conflict = catalogConflict(writing: name, on: shard)
        {
            running.failTransaction(with: conflict)
        }
        guard let serial = running.transaction?.serial, operation != .noop, running.transaction?.failure == nil,
            let base = transactions[serial]?.participants.first(where: { $0.shard == shard })?.base[name],
            let id = (target ?? object)["_id"]
        else { return collectCreation(operation, in: name, object, record, on: shard) }
        let real = running.transaction?.displaced.first { $0.shard == shard }?.collections[name]
        let before = base.document(withID: id)
        var keys = base.uniqueKeys(of: before, in: name, on: shard)
        if operation != .delete {
            keys += (self[shard].collections[name] ?? base).uniqueKeys(of: object, in: name, on: shard)
        } else if keys.isEmpty {
            keys = [base.idKey(id, in: name, on: shard)]
        }
        let change = TransactionOperation(
            operation: operation, namespace: name, object: object, target: target, before: before, record: record)
        for key in keys {
            if let holder = transactions.holder(of: key) {
                if holder == serial { continue }
                return fail(change, on: shard)
            }
            if base.document(holding: key) != real?.document(holding: key) { return fail(change, on: shard) }
        }
        add(change, keys, on: shard)
    }

    /// Adds the creation of a collection to the running transaction.
    private mutating func collectCreation(
        _ operation: OplogOperation, in name: Namespace, _ object: BSONDocument, _ record: ChangeRecord?,
        on shard: ShardID
    ) {
        guard let serial = running.transaction?.serial, operation != .noop, running.transaction?.failure == nil else {
            return
        }
        var keys: [LockKey] = []
        if operation == .command {
            keys = [LockKey(shard: shard, namespace: name, index: "", key: IndexKey(Int64(0)))]
        } else {
            // No other transaction can see its new collection.
            keys = self[shard].collections[name]?.uniqueKeys(of: object, in: name, on: shard) ?? []
        }
        let change = TransactionOperation(
            operation: operation, namespace: name, object: object, target: nil, before: nil, record: record)
        for key in keys {
            if let holder = transactions.holder(of: key), holder != serial { return fail(change, on: shard) }
        }
        add(change, keys, on: shard)
    }

    private mutating func add(_ change: TransactionOperation, _ keys: [LockKey], on shard: ShardID) {
        guard let serial = running.transaction?.serial else { return }
        for key in keys { transactions.lock(key, for: serial) }
        log(.write(shard, change.logged), of: serial)
        transactions.update(serial) { transaction in
            guard let place = transaction.participants.firstIndex(where: { $0.shard == shard }) else { return }
            transaction.participants[place].operations.append(change)
            if !transaction.participants[place].written.contains(change.namespace) {
                transaction.participants[place].written.append(change.namespace)
            }
            transaction.participants[place].locks += keys
        }
    }

    private mutating func fail(_ change: TransactionOperation, on shard: ShardID) {
        if let serial = running.transaction?.serial { log(.conflict(shard, change.logged), of: serial) }
        running.failTransaction(with: .transactionConflict(isInsert: change.operation == .insert))
    }

    /// Notes that a write outside of transactions needs a key that a transaction has locked, so that it has to wait.
    mutating func noteObstacle(
        _ operation: OplogOperation, in name: Namespace, _ object: BSONDocument, target: BSONDocument?,
        on shard: ShardID
    ) {
        guard operation != .noop, operation != .command, operation != .bulk, let id = (target ?? object)["_id"],
            let stored = self[shard].collections[name]
        else { return }
        let keys =
            operation == .delete
            ? [stored.idKey(id, in: name, on: shard)] : stored.uniqueKeys(of: object, in: name, on: shard)
        if keys.contains(where: { transactions.holder(of: $0) != nil }) { running.conflictsWithTransaction = true }
    }

    /// Makes causally consistent and snapshot reads wait for prepared transactions that may change their result.
    ///
    /// - Throws: an error that makes `perform` wait.
    func requireUnprepared(
        _ name: Namespace, _ matcher: Matcher, on shards: [ShardID], _ request: CommandRequest
    ) throws(CommandError) {
        guard !transactions.all.isEmpty, enforcesPrepared(request) else { return }
        for transaction in transactions.all where transaction.serial != running.transaction?.serial {
            for participant in transaction.participants
            where participant.state == .prepared && shards.contains(participant.shard) {
                for change in participant.operations where change.namespace == name {
                    let after = change.operation == .delete ? nil : change.object
                    for case let document? in [change.before, after] where try matcher.matches(document) {
                        throw .blockedByTransaction
                    }
                }
            }
        }
    }

    /// As on the server, plain local and majority reads ignore prepared transactions.
    private func enforcesPrepared(_ request: CommandRequest) -> Bool {
        if running.transaction != nil { return true }
        if request.readConcern.afterClusterTime != nil { return true }
        return request.readConcern.level == .linearizable || request.readConcern.level == .snapshot
    }
}

extension StoredCollection {
    package func document(withID id: BSONValue) -> BSONDocument? { record(withID: id).flatMap(document) }

    func idKey(_ id: BSONValue, in name: Namespace, on shard: ShardID) -> LockKey {
        LockKey(shard: shard, namespace: name, index: IndexSpec.id.name, key: key(ofID: id))
    }

    /// A document's keys in the unique indexes.
    func uniqueKeys(
        of document: BSONDocument?, in name: Namespace, on shard: ShardID
    ) -> [LockKey] {
        guard let document else { return [] }
        var found: [LockKey] = []
        for index in storedIndexes where index.isUnique {
            guard let keys = try? index.definition.keys(of: document) else { continue }
            let all: [IndexKey] =
                switch keys {
                case .one(let key): [key]
                case .many(let keys, _): keys
                }
            for key in all { found.append(LockKey(shard: shard, namespace: name, index: index.spec.name, key: key)) }
        }
        return found
    }

    /// The document that has a key of a unique index.
    func document(holding key: LockKey) -> BSONDocument? {
        guard let index = storedIndexes.first(where: { $0.spec.isNamed(key.index) }) else { return nil }
        return index.tree.firstRecord(key.key).flatMap { document(RecordID(raw: $0)) }
    }
}
