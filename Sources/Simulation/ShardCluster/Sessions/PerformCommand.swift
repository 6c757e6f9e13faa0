import BSON
import QueryLanguage

extension CommandError {
    /// Statements that write many documents are not retryable: how many were written would be unknown.
    static func notRetryable(_ option: String) -> CommandError {
        .invalidOptions("Cannot use (or request) retryable writes with \(option)")
    }
}

extension Cluster {
    mutating func perform(
        _ definition: CommandDefinition, _ request: CommandRequest
    ) throws(CommandError) -> CommandOutcome {
        let outer = running.begin(for: request.client)
        defer { running.end(returningTo: outer) }
        guard let set = independentSet(at: request.node) else { return try performAndRecord(definition, request) }
        enter(independentSet: set)
        defer { leave(independentSet: set) }
        return try performAndRecord(definition, request)
    }

    private mutating func performAndRecord(
        _ definition: CommandDefinition, _ request: CommandRequest
    ) throws(CommandError) -> CommandOutcome {
        let outer = exchange(&running.work, with: CommandWork())
        defer { running.work = outer }
        do throws(CommandError) {
            let outcome = try performHere(definition, request)
            if case .reply(let reply, let latency) = outcome { recordCommand(request, reply: reply, cost: latency) }
            return outcome
        } catch {
            recordCommand(request, reply: error.reply, cost: CommandCosts.roundTrip)
            throw error
        }
    }

    /// Runs a command on its own, as a retryable write, or within a transaction.
    private mutating func performHere(
        _ definition: CommandDefinition, _ request: CommandRequest
    ) throws(CommandError) -> CommandOutcome {
        if request.session == nil, transactions.isIdle { return try definition.run(&self, request) }
        defer { running.endStatement() }
        if let session = request.session {
            if session.isTransaction { return try performInTransaction(definition, request, session) }
            if session.isRetryable { try endTransaction(before: session) }
        }
        if transactions.isIdle { return try definition.run(&self, request) }
        return try performAmongTransactions(definition, request)
    }

    /// A newer retryable write aborts the session's open transaction.
    ///
    /// - Throws: TransactionTooOld (225), IncompleteTransactionHistory (217).
    private mutating func endTransaction(before session: SessionInfo) throws(CommandError) {
        guard let number = session.number, let open = transactions.of(session.id) else { return }
        if open.number > number {
            throw CommandError(
                .transactionTooOld,
                "Retryable write with txnNumber \(number) is prohibited on session \(session.id.text) because a newer "
                    + "transaction with txnNumber \(open.number) has already started on this session.")
        }
        if open.number == number { throw .convertedIntoTransaction }
        if open.state == .inProgress { abort(open.serial, reason: "a newer retryable write") }
    }

    /// Whether a statement's error fails its whole command. A router reports errors per statement instead.
    func endsCommand(_ error: CommandError, _ request: CommandRequest) -> Bool {
        error.isSessionError && !(request.isOnRouter && topology.sharded)
    }

}
