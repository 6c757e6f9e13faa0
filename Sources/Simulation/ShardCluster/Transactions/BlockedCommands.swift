import BSON
import QueryLanguage
import SimKernel

/// A command that waits for a transaction to release documents or collections.
package struct BlockedCommand: Sendable {
    let command: BSONDocument
    let database: String
    let node: NodeAddress
    let client: ClientID
}

extension Cluster {
    /// Runs a command while transactions are open. If it conflicts with one, its changes are undone and it waits.
    mutating func performAmongTransactions(
        _ definition: CommandDefinition, _ request: CommandRequest
    ) throws(CommandError) -> CommandOutcome {
        if changesCollectionInUse(request) { return .waiting(block(request)) }
        let before = snapshot(before: request)
        running.conflictsWithTransaction = false
        do throws(CommandError) {
            let outcome = try definition.run(&self, request)
            guard running.conflictsWithTransaction else {
                if request.traits.contains(.readsDocuments) { logNonTransactional(.outsideRead, request) }
                return outcome
            }
        } catch {
            guard running.conflictsWithTransaction || error.isBlocked else { throw error }
        }
        restore(before)
        logNonTransactional(.outsideBlocked, request)
        return .waiting(block(request))
    }

    /// Logs a command from outside of transactions. Background loads are omitted, because they would fill the log.
    private mutating func logNonTransactional(_ message: TransactionLog.Message, _ request: CommandRequest) {
        if !request.client.isSimulated { transactions.log.append(message) }
    }

    mutating func block(_ request: CommandRequest) -> OperationID {
        let operation = operations.open(
            .blocked(
                BlockedCommand(
                    command: request.document, database: request.database, node: request.node, client: request.client)))
        limit(operation, request)
        return operation
    }

    /// Schedules the end of a waiting command at its `maxTimeMS`.
    mutating func limit(_ operation: OperationID, _ request: CommandRequest) {
        guard let limit = request.document["maxTimeMS"]?.double, limit > 0, limit < 1e9 else { return }
        events.schedule(.commandDeadline(operation), at: now + .milliseconds(Int64(limit)))
    }

    mutating func endCommand(_ operation: OperationID) {
        let error = CommandError.timeLimitExceeded
        switch operations[operation] {
        case .blocked: answer(operation, error.reply, latency: 0)
        case .awaitingData: endAwaitedBatch(operation)
        case .committing(let serial, _):
            transactions.update(serial) { $0.waiting.removeAll { $0 == operation } }
            log(.timedOut, of: serial)
            answer(operation, error.labelled(.unknownCommit).reply, latency: 0)
        default: break
        }
    }

    /// Retries the waiting commands in order of arrival after a transaction has ended.
    mutating func retryAfterTransaction() {
        for operation in operations.ids {
            guard case .blocked(let blocked) = operations[operation] else { continue }
            switch begin(blocked.command, database: blocked.database, on: blocked.node, as: blocked.client) {
            case .reply(let reply, let latency): answer(operation, reply, latency: latency)
            case .waiting(let other): operations[operation] = .following(other)
            }
        }
    }
}
