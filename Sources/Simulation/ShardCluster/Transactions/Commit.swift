import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// commitTransaction: directly if at most one shard has written, else by two-phase commit.
    mutating func commitTransaction(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: ["recoveryToken"])
        let session = try Self.requireSession(request)
        let transaction = try requireTransaction(session)
        switch transaction.state {
        case .committed:
            let reply = try repeatedCommitReply(transaction, request)
            log(.acknowledged, of: transaction.serial)
            return .reply(reply, latency: CommandCosts.roundTrip)
        case .aborted: throw .noSuchTransaction("Transaction with \(transaction.text) has been aborted.")
        case .committing: return awaitCommit(of: transaction.serial, request)
        case .inProgress: try requireOwnRouter(transaction, request)
        }
        for lost in transaction.participants where lost.state == .aborted || isStale(lost) {
            abort(transaction.serial, reason: "NoSuchTransaction")
            throw .noSuchTransaction(
                "Transaction with \(transaction.text) has been aborted on shard \(self[lost.shard].name).")
        }
        let type = transaction.typeOfCommit
        if type == .twoPhaseCommit, transaction.participants.contains(where: \.createsCollections) {
            abort(transaction.serial, reason: "OperationNotSupportedInTransaction")
            throw .operationNotSupportedInTransaction("Cannot create new collections inside distributed transactions")
        }
        if type == .twoPhaseCommit, let error = arbiterError(preparingOn: transaction.participants.map(\.shard)) {
            abort(transaction.serial, reason: error.codeName)
            throw error
        }
        transactions.update(transaction.serial) { $0.commitType = type }
        let writer = type == .twoPhaseCommit ? nil : transaction.participants.first { !$0.isReadOnly }
        if let shard = (writer ?? transaction.participants.first)?.shard {
            log(.commitRequested(to: shard, isTwoPhase: type == .twoPhaseCommit), of: transaction.serial)
        }
        guard type == .twoPhaseCommit else { return try commitDirectly(transaction, request) }
        beginTwoPhaseCommit(transaction.serial)
        return awaitCommit(of: transaction.serial, request)
    }

    /// Only a transaction's own router knows its participants. Another router can only ask the shard in the recovery
    /// token for the outcome, and that shard aborts the transaction if its commit has not begun.
    ///
    /// - Throws: NoSuchTransaction (251).
    private mutating func requireOwnRouter(_ transaction: Transaction, _ request: CommandRequest) throws(CommandError) {
        guard request.isOnRouter, request.router != transaction.router, request.document["recoveryToken"] != nil else {
            return
        }
        abort(transaction.serial, reason: "a commit on another router")
        throw .noSuchTransaction("Recovering the transaction's outcome found the transaction aborted")
    }

    /// Whether an unprepared participant ran on a primary that has since been replaced.
    func isStale(_ participant: Participant) -> Bool {
        participant.state == .inProgress && participant.term != self[participant.shard].history.term
    }

    /// Replies again to a retried commit, whose first reply may have been lost. Waits until a majority has the commit's
    /// entries, and fails if they were rolled back.
    private mutating func repeatedCommitReply(
        _ transaction: Transaction, _ request: CommandRequest
    ) throws(CommandError) -> BSONDocument {
        for participant in transaction.participants {
            guard let point = participant.committed else { continue }
            guard self[participant.shard].oplog.mayContain(point) else {
                throw .noSuchTransaction("Transaction with \(transaction.text) has been aborted.")
            }
            awaitLatestEntry(of: participant.shard)
        }
        return concluded(transaction, request.writeConcern)
    }

    private mutating func awaitCommit(of serial: UInt32, _ request: CommandRequest) -> CommandOutcome {
        let operation = operations.open(.committing(serial, request.writeConcern))
        transactions.update(serial) { $0.waiting.append(operation) }
        limit(operation, request)
        return .waiting(operation)
    }

    /// Commits without two phases: at most one shard has written, and read-only participants need no vote.
    private mutating func commitDirectly(
        _ transaction: Transaction, _ request: CommandRequest
    ) throws(CommandError) -> CommandOutcome {
        for place in transaction.participants.indices where !transaction.participants[place].isReadOnly {
            do throws(CommandError) {
                try apply(transaction.serial, place, asPrepared: false)
            } catch {
                abort(transaction.serial, reason: error.codeName)
                throw error
            }
        }
        for participant in transaction.participants where participant.isReadOnly {
            awaitLatestEntry(of: participant.shard)
        }
        log(.acknowledged, of: transaction.serial)
        transactions.conclude(transaction.serial, committed: true, reason: "", at: now)
        scheduleRetries()
        let writes = transaction.participants.contains { !$0.isReadOnly }
        return .reply(
            concluded(transaction, request.writeConcern),
            latency: CommandCosts.roundTrip + (writes ? DocumentCosts.majority + CommandCosts.roundTrip : 0))
    }

    /// Applies a participant's changes to its shard, all in one oplog entry, or none.
    ///
    /// - Throws: WriteConflict (112) if the store has changed so that they no longer apply.
    mutating func apply(_ serial: UInt32, _ place: Int, asPrepared: Bool) throws(CommandError) {
        guard let transaction = transactions[serial], transaction.participants.indices.contains(place) else { return }
        let participant = transaction.participants[place]
        let shard = participant.shard
        try requireUnusedNames(for: participant)
        var staged = self[shard].collections
        for change in participant.operations { try Self.apply(change, to: &staged, of: participant) }
        for name in participant.written { saveUndoCopy(of: name, on: shard) }
        shards[shard.slot].collections = staged
        let object: BSONDocument
        if asPrepared {
            object = ["commitTransaction": 1, "commitTimestamp": .timestamp(clock.latest), "prepared": true]
        } else {
            object = ["applyOps": .array(participant.operations.map { .document($0.document) })]
        }
        let changes = participant.operations.filter { $0.record != nil }
        record(
            .command, in: Namespace("admin", "$cmd"), object, on: shard,
            as: .transaction(transaction.session, number: transaction.number, changes))
        let point = self[shard].oplog.lastOptime
        transactions.update(serial) {
            $0.participants[place].committed = point
            $0.participants[place].state = .committed
        }
    }

    private static func apply(
        _ change: TransactionOperation, to stores: inout NamespaceMap<StoredCollection>, of participant: Participant
    ) throws(CommandError) {
        if stores[change.namespace] == nil, let created = participant.view[change.namespace] {
            stores[change.namespace] = try StoredCollection(
                namespace: created.namespace, uuid: created.uuid, indexes: created.indexes, options: created.options,
                hash: HashedKey.hash)
        }
        if change.operation == .command { return }
        let conflict = CommandError.transactionConflict(isInsert: change.operation == .insert)
        let fits: Bool? = try stores.update(change.namespace) { stored throws(CommandError) -> Bool in
            if change.operation == .insert {
                do throws(CommandError) { try stored.insert(change.object) } catch { throw conflict }
                return true
            }
            guard let id = (change.target ?? change.object)["_id"] else { return false }
            if stored.record(withID: id) == nil {
                try stored.materialise(.index("_id_", ranges: [.prefix(KeyString(id))], reverse: false), limit: 1) {
                    _ in
                    true
                }
            }
            guard let record = stored.record(withID: id) else { return false }
            if change.operation == .delete {
                stored.remove(record)
            } else {
                do throws(CommandError) { try stored.replace(record, with: change.object) } catch { throw conflict }
            }
            return true
        }
        guard fits == true else { throw conflict }
    }

    /// abortTransaction: discards the transaction's writes.
    mutating func abortTransaction(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: ["recoveryToken"])
        let transaction = try requireTransaction(try Self.requireSession(request))
        switch transaction.state {
        case .committed:
            throw CommandError(.transactionCommitted, "Transaction with \(transaction.text) has been committed.")
        case .aborted: throw .noSuchTransaction("Transaction with \(transaction.text) has been aborted.")
        case .committing:
            throw CommandError(
                .preparedTransactionInProgress, "Transaction with \(transaction.text) is being committed.")
        case .inProgress: abort(transaction.serial, reason: "abortTransaction")
        }
        return .reply(concluded(transaction, request.writeConcern), latency: CommandCosts.roundTrip * 2)
    }

    /// Aborts a transaction, which leaves all stores unchanged.
    mutating func abort(_ serial: UInt32, reason: String) {
        guard let transaction = transactions[serial], !transaction.isOver else { return }
        for participant in transaction.participants
        where participant.prepared != nil && hasActingPrimary(participant.shard) {
            record(.command, in: Namespace("admin", "$cmd"), ["abortTransaction": 1], on: participant.shard)
        }
        log(.aborted(reason: reason), of: serial)
        transactions.conclude(serial, committed: false, reason: reason, at: now)
        scheduleRetries()
    }

    /// Schedules a retry of the commands that wait for transactions, after the current command.
    mutating func scheduleRetries() { events.schedule(.blockedRetry, at: now) }

    /// Aborts a transaction after transactionLifetimeLimitSeconds, unless it is prepared.
    mutating func expireTransaction(_ serial: UInt32) {
        guard let transaction = transactions[serial], transaction.state == .inProgress else { return }
        guard now >= transaction.expiresAt else {
            return events.schedule(.transactionExpires(serial), at: transaction.expiresAt)
        }
        abort(serial, reason: "TransactionExceededLifetimeLimitSeconds")
    }

    static func requireSession(_ request: CommandRequest) throws(CommandError) -> SessionInfo {
        guard let session = request.session, session.isTransaction else {
            throw .invalidOptions(
                "Command \(request.calledAs) must be run within a transaction: it needs lsid, txnNumber and "
                    + "autocommit: false")
        }
        return session
    }

    /// The reply to a commitTransaction or abortTransaction that has completed.
    ///
    /// If a shard can never satisfy the command's write concern, the reply has a `writeConcernError`, but the
    /// transaction's outcome is unchanged.
    func concluded(_ transaction: Transaction?, _ concern: WriteConcern) -> BSONDocument {
        // A command that waits for members gets the error from its write concern.
        guard running.context.node == nil else { return success() }
        for participant in transaction?.participants ?? [] {
            guard let error = unsatisfiable(concern, on: participant.shard) else { continue }
            return success(Self.adding(error, ["writeConcern": .document(concern.document)], to: [:]))
        }
        return success()
    }

    /// Names a shard that has written, from which another router can learn the outcome of the commit.
    func recoveryToken(of transaction: Transaction?) -> BSONValue {
        guard let writer = transaction?.participants.first(where: { !$0.isReadOnly }) else { return [:] }
        return ["recoveryShardId": .string(self[writer.shard].name)]
    }
}

extension Transaction {
    var typeOfCommit: CommitType {
        if participants.isEmpty { return .noShards }
        let writers = participants.filter { !$0.isReadOnly }.count
        if participants.count == 1 { return .singleShard }
        if writers == 0 { return .readOnly }
        return writers == 1 ? .singleWriteShard : .twoPhaseCommit
    }
}
