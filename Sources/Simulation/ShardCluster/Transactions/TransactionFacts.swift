package import BSON
import SimKernel

/// Transactions for the shell and for views.
extension Cluster {
    /// All transactions: finished ones in the order in which they ended, then open ones.
    package var transactionFacts: [BSONDocument] {
        transactions.history.map(fact) + transactions.open.map(fact)
    }

    private func fact(_ record: TransactionRecord) -> BSONDocument {
        var document: BSONDocument = [
            "session": .binary(record.session.uuid), "txnNumber": .int64(record.number),
            "state": .string(record.isCommitted ? "committed" : "aborted"),
        ]
        if let type = record.commitType { document.append("commitType", .string(type.rawValue)) }
        if let home = record.coordinator { document.append("coordinator", .string(self[home].name)) }
        document.append(
            "participants",
            .array(
                record.participants.map { shard in
                    [
                        "shard": .string(self[shard].name),
                        "state": .string(record.isCommitted ? "committed" : "aborted"),
                        "readOnly": .bool(!record.writers.contains(shard)),
                    ]
                }))
        document.append("recovered", .bool(record.hasRecovered))
        if !record.reason.isEmpty { document.append("reason", .string(record.reason)) }
        document.append("start", .date(VirtualDate.ms(record.start)))
        document.append("end", .date(VirtualDate.ms(record.end)))
        return document
    }

    private func fact(_ transaction: Transaction) -> BSONDocument {
        var document: BSONDocument = [
            "session": .binary(transaction.session.uuid), "txnNumber": .int64(transaction.number),
            "state": .string(transaction.shownState),
        ]
        if let type = transaction.commitType { document.append("commitType", .string(type.rawValue)) }
        if let home = transaction.participants.first { document.append("coordinator", .string(self[home.shard].name)) }
        document.append("participants", .array(transaction.participants.map { .document(fact($0)) }))
        if let coordinator = transaction.coordinator {
            document.append("step", .string(coordinator.step.rawValue))
            document.append("recovered", .bool(coordinator.hasRecovered))
        }
        document.append("start", .date(VirtualDate.ms(transaction.startedAt)))
        return document
    }

    private func fact(_ participant: Participant) -> BSONDocument {
        [
            "shard": .string(self[participant.shard].name), "state": .string(participant.state.rawValue),
            "readOnly": .bool(participant.isReadOnly),
        ]
    }

    /// `transactions` of serverStatus.
    func transactionStatistics(_ request: CommandRequest) -> BSONDocument {
        let open = transactions.open
        var reply: BSONDocument = [
            "currentActive": .int64(0), "currentInactive": .int64(Int64(open.count)),
            "currentOpen": .int64(Int64(open.count)),
            "totalStarted": .int64(Int64(transactions.started)),
            "totalCommitted": .int64(Int64(transactions.committed)),
            "totalAborted": .int64(Int64(transactions.aborted)),
        ]
        if case .router = request.node {
            var types = BSONDocument()
            for type in Transaction.CommitType.allCases {
                let count = BSONValue.int64(Int64(transactions.commits[type] ?? 0))
                types.append(type.rawValue, ["successful": count])
            }
            reply.append("commitTypes", .document(types))
        } else {
            let prepared = open.filter { $0.participants.contains { $0.state == .prepared } }.count
            reply.append("currentPrepared", .int64(Int64(prepared)))
            var steps = BSONDocument()
            for step in Coordinator.Step.allCases {
                let count = open.filter { $0.coordinator?.step == step }.count
                steps.append(step.rawValue, .int64(Int64(count)))
            }
            reply.append("twoPhaseCommitCoordinator", ["currentInSteps": .document(steps)])
        }
        return reply
    }
}

extension Transaction {
    var shownState: String {
        if state == .committing, participants.contains(where: { $0.state == .prepared }) { return "prepared" }
        return state.rawValue
    }
}
