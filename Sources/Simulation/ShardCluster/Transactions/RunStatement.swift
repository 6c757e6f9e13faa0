import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// Runs a statement on the transaction's view of the shards. An error aborts the transaction.
    mutating func performInTransaction(
        _ definition: CommandDefinition, _ request: CommandRequest, _ session: SessionInfo
    ) throws(CommandError) -> CommandOutcome {
        if definition.traits.contains(.controlsTransaction) { return try definition.run(&self, request) }
        try requireAllowedInTransaction(request)
        let before = transactions.hasPrepared ? snapshot(before: request) : nil
        let serial = try continueTransaction(session, request)
        running.enterTransaction(serial)
        let logged = transactions.log.count
        do throws(CommandError) {
            let outcome = try definition.run(&self, request)
            let failure = running.transaction?.failure
            if transactions.log.count == logged {
                for (shard, _) in running.transaction?.displaced ?? [] { log(.read(shard), of: serial) }
            }
            leaveTransaction()
            if let failure { throw failure }
            return concludeStatement(outcome, request, of: serial)
        } catch {
            let failure = running.transaction?.failure ?? error
            leaveTransaction()
            if failure.isBlocked, let before {
                restore(before)
                return .waiting(block(request))
            }
            abort(serial, reason: failure.codeName)
            throw failure
        }
    }

    /// Subtracts the time for replication, which happens at the commit. A failed write aborts the transaction.
    private mutating func concludeStatement(
        _ outcome: CommandOutcome, _ request: CommandRequest, of serial: UInt32
    ) -> CommandOutcome {
        guard case .reply(var reply, let latency) = outcome else { return outcome }
        if request.isOnRouter { reply.append("recoveryToken", recoveryToken(of: transactions[serial])) }
        transactions.update(serial) { $0.activeTime += latency }
        if let failed = reply["writeErrors"]?.array?.first?.document {
            abort(serial, reason: failed["errmsg"]?.string ?? "a write failed")
        } else if let count = reply["nErrors"]?.int64, count > 0 {
            abort(serial, reason: "a write failed")
        }
        guard request.traits.contains(.write) else { return .reply(reply, latency: latency) }
        return .reply(reply, latency: max(CommandCosts.roundTrip, latency - DocumentCosts.majority))
    }

    /// Replaces a shard's store by the transaction's view.
    ///
    /// - Throws: MigrationConflict (272), NoSuchTransaction (251).
    mutating func enter(_ shard: ShardID, for name: Namespace) throws(CommandError) {
        guard let serial = running.transaction?.serial, let transaction = transactions[serial] else { return }
        do throws(CommandError) { try enter(shard, for: name, in: transaction) } catch {
            // Fail the whole command: as a write error it would lose its label, and drivers would not retry the
            // transaction.
            running.failTransaction(with: error)
            throw error
        }
    }

    private mutating func enter(
        _ shard: ShardID, for name: Namespace, in transaction: Transaction
    ) throws(CommandError) {
        let serial = transaction.serial
        try requirePlacement(of: name, on: shard, for: transaction)
        guard running.transaction?.displaced.contains(where: { $0.shard == shard }) == false else { return }
        var view: NamespaceMap<StoredCollection>
        if let participant = transaction.participants.first(where: { $0.shard == shard }) {
            guard participant.state == .inProgress, participant.term == self[shard].history.term else {
                throw .noSuchTransaction("Transaction with \(transaction.text) has been aborted.")
            }
            view = participant.view
        } else {
            view =
                transaction.level == .snapshot && transaction.snapshot.indices.contains(shard.slot)
                ? transaction.snapshot[shard.slot] : self[shard].collections
            let participant = Participant(shard: shard, term: self[shard].history.term, base: view, view: view)
            transactions.update(serial) { $0.participants.append(participant) }
            limitLifetime(of: serial, by: shard)
        }
        swap(&view, &shards[shard.slot].collections)
        running.displace(view, of: shard)
    }

    /// Restores the shards' stores and keeps the views for the next statement.
    private mutating func leaveTransaction() {
        guard let active = running.leaveTransaction() else { return }
        for (shard, collections) in active.displaced {
            var view = collections
            swap(&view, &shards[shard.slot].collections)
            transactions.update(active.serial) { transaction in
                guard let place = transaction.participants.firstIndex(where: { $0.shard == shard }) else { return }
                transaction.participants[place].view = view
            }
        }
    }

    /// Applies a new participant's lifetime limit. The transaction expires at the earliest limit of its participants.
    private mutating func limitLifetime(of serial: UInt32, by shard: ShardID) {
        guard let transaction = transactions[serial] else { return }
        let due = now + span(.transactionLifetimeLimitSeconds, of: .shard(shard))
        let isFirst = transaction.participants.count == 1
        guard isFirst ? due != transaction.expiresAt : due < transaction.expiresAt else { return }
        transactions.update(serial) { $0.expiresAt = due }
        events.schedule(.transactionExpires(serial), at: due)
    }

    /// Refuses a shard that has received a range of the collection since the transaction began: its snapshot lacks the
    /// range.
    private func requirePlacement(
        of name: Namespace, on shard: ShardID, for transaction: Transaction
    ) throws(CommandError) {
        guard catalog.collections.contains(name) else { return }
        let arriving = migrations.active.contains {
            $0.isCommitted && $0.namespace == name && $0.to == shard
                && ($0.completedSteps.last?.end ?? 0) >= transaction.startedAt
        }
        var arrived = false
        for index in migrations.history.indices.reversed() where !arrived {
            let record = migrations.history[index]
            if record.end < transaction.startedAt { break }
            arrived =
                record.outcome == .committed && record.namespace == name && record.to == shard
                && record.end - MigrationTimes.release >= transaction.startedAt
        }
        guard arriving || arrived else { return }
        let stamp = transaction.readTimestamp
        throw .migrationConflict(
            "Collection \(name) has undergone a catalog change operation at time \(clock.latest.serverText) and no "
                + "longer satisfies the requirements for the current transaction which requires "
                + "\(stamp.serverText). Transaction will be aborted.")
    }
}

extension BSONTimestamp {
    var serverText: String { "Timestamp(\(seconds), \(increment))" }
}
