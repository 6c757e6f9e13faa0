import Assertions
import BSON
import QueryLanguage
package import SimKernel

/// The state of a two-phase commit, which the first participant stores in config.transaction_coordinators.
package struct Coordinator: Sendable, Hashable {
    /// The server's steps (`currentInSteps` of serverStatus).
    package enum Step: String, Sendable, Hashable, CaseIterable {
        case writingParticipantList, waitingForVotes, writingDecision, waitingForDecisionAcks, deletingCoordinatorDoc
    }

    package enum Decision: Sendable, Hashable {
        case commit
        case abort(String)
    }

    package internal(set) var step = Step.writingParticipantList
    package internal(set) var decision: Decision?
    package internal(set) var hasRecovered = false
    package let startedAt: Micros
    var stepStartedAt: Micros
    var list: OpTime?
    var decided: OpTime?
    /// Whether the coordinator's shard has carried out the decision and sent it to the others.
    var isPropagated = false
    /// Whether a fail point holds it.
    package internal(set) var isHung = false
    /// Whether its next event is scheduled.
    var isScheduled = false
}

/// Durations of a commit's rounds in virtual time, for nodes in one region (Docs/reference/Models.md).
enum CommitTimes {
    /// The one-way network delay between two shards.
    static let oneWay: Micros = CommandCosts.roundTrip / 2
    /// A majority write of the coordinator.
    static let majorityWrite: Micros = DocumentCosts.majority
    /// The longest interval between retries of a blocked step.
    static let retry: Micros = .milliseconds(500)
}

extension Cluster {
    mutating func beginTwoPhaseCommit(_ serial: UInt32) {
        let moment = now
        transactions.update(serial) { transaction in
            transaction.state = .committing
            transaction.coordinator = Coordinator(startedAt: moment, stepStartedAt: moment)
        }
        enter(.writingParticipantList, serial)
    }

    /// Begins a step, whose end is an event.
    private mutating func enter(_ step: Coordinator.Step, _ serial: UInt32) {
        guard let home = transactions[serial]?.participants.first?.shard else {
            return Assert.fail("a two-phase commit without participants would never end")
        }
        let moment = now
        transactions.update(serial) {
            $0.coordinator?.step = step
            $0.coordinator?.stepStartedAt = moment
        }
        switch step {
        case .writingParticipantList:
            let point = writeCoordinator(serial, .insert, on: home)
            transactions.update(serial) { $0.coordinator?.list = point }
            continueCommit(serial, in: CommitTimes.oneWay + CommitTimes.majorityWrite)
        case .waitingForVotes: continueCommit(serial, in: CommitTimes.oneWay)
        case .writingDecision:
            let point = writeCoordinator(serial, .update, on: home)
            transactions.update(serial) { $0.coordinator?.decided = point }
            continueCommit(serial, in: CommitTimes.majorityWrite)
        case .waitingForDecisionAcks: continueCommit(serial, in: 0)
        case .deletingCoordinatorDoc:
            _ = writeCoordinator(serial, .delete, on: home)
            concludeCommit(serial)
        }
    }

    private mutating func continueCommit(_ serial: UInt32, in span: Micros) {
        guard transactions[serial]?.coordinator?.isScheduled == false else { return }
        transactions.update(serial) { $0.coordinator?.isScheduled = true }
        requestJournalFlushes(for: serial)
        events.schedule(.transactionStep(serial), at: now + span)
    }

    /// Flushes the participants' journals now: like any majority write, a step does not wait for the commit interval.
    private mutating func requestJournalFlushes(for serial: UInt32) {
        for participant in transactions[serial]?.participants ?? [] {
            let (shard, writer): (ShardID, Int) = (participant.shard, self[participant.shard].acting)
            guard self[shard].replicaSet.isDisturbed, self[shard, writer].replication.isFlushing else { continue }
            schedule(.flushed(shard, member: UInt8(writer)), after: 0)
        }
    }

    /// Retries a blocked step after an eighth of its elapsed time, so that it finishes soon after it is unblocked.
    private mutating func retryStep(_ serial: UInt32) {
        guard let start = transactions[serial]?.coordinator?.stepStartedAt else {
            return continueCommit(serial, in: CommitTimes.retry)
        }
        continueCommit(serial, in: min(max((now - start) / 8, CommitTimes.oneWay), CommitTimes.retry))
    }

    /// Writes the coordinator's document to its shard's oplog.
    private mutating func writeCoordinator(_ serial: UInt32, _ operation: OplogOperation, on home: ShardID) -> OpTime {
        guard let transaction = transactions[serial] else { return .none }
        let id: BSONDocument = [
            "lsid": .document(transaction.session.document), "txnNumber": .int64(transaction.number),
        ]
        var document: BSONDocument = ["_id": .document(id)]
        if operation != .delete {
            document.append("participants", .array(transaction.participants.map { .string(self[$0.shard].name) }))
        }
        switch transaction.coordinator?.decision {
        case .commit: document.append("decision", ["decision": "commit"])
        case .abort: document.append("decision", ["decision": "abort"])
        case nil: break
        }
        record(operation, in: Namespace("config", "transaction_coordinators"), document, on: home)
        return self[home].oplog.lastOptime
    }

    /// Ends a step, or retries later while the coordinator's shard has no majority.
    mutating func stepTransaction(_ serial: UInt32) {
        transactions.update(serial) { $0.coordinator?.isScheduled = false }
        guard let transaction = transactions[serial], transaction.state == .committing,
            let coordinator = transaction.coordinator, let home = transaction.participants.first?.shard
        else { return }
        guard shardCanCommit(home) else { return retryStep(serial) }
        if hangs(coordinator, on: home) {
            transactions.update(serial) { $0.coordinator?.isHung = true }
            log(.hung(coordinator.step), of: serial)
            return
        }
        switch coordinator.step {
        case .writingParticipantList:
            guard isDurable(coordinator.list, on: home) else { return retryStep(serial) }
            enter(.waitingForVotes, serial)
        case .waitingForVotes: collectVotes(serial)
        case .writingDecision:
            guard isDurable(coordinator.decided, on: home) else { return retryStep(serial) }
            enter(.waitingForDecisionAcks, serial)
        case .waitingForDecisionAcks: executeDecision(serial, home: home)
        case .deletingCoordinatorDoc: break
        }
    }

    /// Whether an entry is in the primary's history and at or before its commit point.
    func isDurable(_ point: OpTime?, on shard: ShardID) -> Bool {
        guard let point, self[shard].oplog.mayContain(point) else { return false }
        let set = self[shard].replicaSet
        guard set.isDisturbed else { return true }
        return hasActingPrimary(shard) && point <= set.members[self[shard].acting].replication.committed
    }

    /// Participants prepare on request. A vote counts once a majority of its shard has the prepare entry.
    private mutating func collectVotes(_ serial: UInt32) {
        guard let transaction = transactions[serial], let home = transaction.participants.first?.shard else { return }
        var isComplete = true
        var isNew = false
        for (place, participant) in transaction.participants.enumerated() {
            switch participant.state {
            case .aborted: return decide(.abort("NoSuchTransaction"), serial)
            case .committed: break
            case .prepared:
                if !isDurable(participant.prepared, on: participant.shard) || !isLinked(home, participant.shard) {
                    isComplete = false
                }
            case .inProgress:
                if isStale(participant) { return decide(.abort("NoSuchTransaction"), serial) }
                isComplete = false
                guard shardCanCommit(participant.shard), isLinked(home, participant.shard) else { continue }
                prepare(serial, place)
                isNew = true
            }
        }
        if isComplete { return decide(.commit, serial) }
        guard isNew else { return retryStep(serial) }
        continueCommit(serial, in: CommitTimes.majorityWrite + CommitTimes.oneWay)
    }

    private mutating func decide(_ decision: Coordinator.Decision, _ serial: UInt32) {
        for participant in transactions[serial]?.participants ?? [] {
            let isYes = participant.state == .prepared || participant.state == .committed
            guard isYes || participant.state == .aborted || isStale(participant) else { continue }
            log(.vote(participant.shard, isYes: isYes), of: serial)
        }
        log(.decided(isCommit: decision == .commit), of: serial)
        transactions.update(serial) { $0.coordinator?.decision = decision }
        enter(.writingDecision, serial)
    }

    /// Prepares a participant, which can then neither abort nor commit on its own.
    private mutating func prepare(_ serial: UInt32, _ place: Int) {
        guard let participant = transactions[serial]?.participants[place] else { return }
        let object: BSONDocument = [
            "applyOps": .array(participant.operations.map { .document($0.document) }), "prepare": true,
        ]
        record(.command, in: Namespace("admin", "$cmd"), object, on: participant.shard)
        log(.prepare(participant.shard), of: serial)
        let point = self[participant.shard].oplog.lastOptime
        transactions.update(serial) {
            $0.participants[place].state = .prepared
            $0.participants[place].prepared = point
        }
    }

    /// Carries out the decision on the coordinator's shard immediately, and on the others after the network delay.
    private mutating func executeDecision(_ serial: UInt32, home: ShardID) {
        guard let transaction = transactions[serial], let coordinator = transaction.coordinator else { return }
        if case .abort(let reason) = coordinator.decision { return executeAbort(serial, reason) }
        var isComplete = true
        for (place, participant) in transaction.participants.enumerated() where participant.state != .committed {
            guard participant.shard == home || coordinator.isPropagated, shardCanCommit(participant.shard),
                isLinked(home, participant.shard)
            else {
                isComplete = false
                continue
            }
            do throws(CommandError) {
                try apply(serial, place, asPrepared: true)
                log(.commit(participant.shard), of: serial)
                transactions.spans.note(serial, at: self[participant.shard].oplog.lastOptime.timestamp)
            } catch {
                transactions.failedCommits.append(error.message)
            }
        }
        let awaitsAcks = awaitsAcknowledgements(transaction, home: home)
        if !coordinator.isPropagated {
            transactions.update(serial) { $0.coordinator?.isPropagated = true }
            if !awaitsAcks { answerCommit(serial, nil) }
            scheduleRetries()
            return continueCommit(serial, in: CommitTimes.oneWay)
        }
        for participant in transactions[serial]?.participants ?? []
        where !isDurable(participant.committed, on: participant.shard) { isComplete = false }
        if isComplete || !awaitsAcks { answerCommit(serial, nil) }
        guard isComplete else { return retryStep(serial) }
        enter(.deletingCoordinatorDoc, serial)
    }

    /// Whether the reply waits until the locks are released. In calm sets they are released before it arrives, and it
    /// does not wait for a participant that is unavailable.
    private func awaitsAcknowledgements(_ transaction: Transaction, home: ShardID) -> Bool {
        transaction.participants.contains { self[$0.shard].replicaSet.isDisturbed }
            && transaction.participants.allSatisfy { shardCanCommit($0.shard) && isLinked(home, $0.shard) }
    }

    private mutating func executeAbort(_ serial: UInt32, _ reason: String) {
        let text = transactions[serial]?.text ?? ""
        answerCommit(serial, CommandError.noSuchTransaction("Transaction with \(text) has been aborted.").reply)
        abort(serial, reason: reason)
    }

    /// - Parameter failure: the reply to an aborted commit.
    private mutating func answerCommit(_ serial: UInt32, _ failure: BSONDocument?) {
        for operation in transactions[serial]?.waiting ?? [] {
            guard case .committing(_, let concern) = operations[operation] else { continue }
            if failure == nil { log(.acknowledged, of: serial) }
            let reply = failure ?? concluded(transactions[serial], concern)
            answer(operation, reply, latency: CommandCosts.roundTrip)
        }
        transactions.update(serial) { $0.waiting = [] }
    }

    private mutating func concludeCommit(_ serial: UInt32) {
        transactions.conclude(serial, committed: true, reason: "", at: now)
        scheduleRetries()
    }
}
