import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// The transaction that a statement belongs to; starts it if the statement has `startTransaction`.
    ///
    /// - Throws: NoSuchTransaction (251), TransactionTooOld (225), TransactionCommitted (256), ConflictingOperation
    ///   (50911), PreparedTransactionInProgress (267), InvalidOptions (72).
    mutating func continueTransaction(
        _ session: SessionInfo, _ request: CommandRequest
    ) throws(CommandError) -> UInt32 {
        let number = session.number ?? 0
        let current = transactions.of(session.id)
        if session.startsTransaction { return try startTransaction(session, number, after: current, request) }
        let transaction = try requireTransaction(session)
        switch transaction.state {
        case .inProgress: break
        case .committing:
            throw CommandError(
                .preparedTransactionInProgress,
                "Cannot call any operation other than abort, prepare or commit on a prepared transaction")
        case .committed:
            throw CommandError(.transactionCommitted, "Transaction with \(transaction.text) has been committed.")
        case .aborted: throw .noSuchTransaction("Transaction with \(transaction.text) has been aborted.")
        }
        if request.document["readConcern"] != nil {
            abort(transaction.serial, reason: "InvalidOptions")
            throw .invalidOptions("Only the first command in a transaction may specify a readConcern")
        }
        return transaction.serial
    }

    /// The session's newest transaction, which must have the statement's number.
    func requireTransaction(_ session: SessionInfo) throws(CommandError) -> Transaction {
        let number = session.number ?? 0
        guard let current = transactions.of(session.id), current.number == number else {
            let newest = transactions.of(session.id)?.number ?? -1
            if newest > number {
                throw CommandError(
                    .transactionTooOld,
                    "Cannot continue transaction \(number) on session \(session.id.text) because a newer transaction "
                        + "with txnNumber \(newest) has already started on this session.")
            }
            throw .noSuchTransaction(
                "Given transaction number \(number) does not match any in-progress transactions. The active "
                    + "transaction number is \(newest)")
        }
        return current
    }

    private mutating func startTransaction(
        _ session: SessionInfo, _ number: Int64, after current: Transaction?, _ request: CommandRequest
    ) throws(CommandError) -> UInt32 {
        let newest = max(current?.number ?? -1, shards.compactMap { $0.sessions[session.id]?.number }.max() ?? -1)
        guard newest <= number else {
            throw CommandError(
                .transactionTooOld,
                "Cannot start transaction with { txnNumber: \(number), txnRetryCounter: 0 } on session "
                    + "\(session.id.text) because a newer transaction with txnNumberAndRetryCounter { txnNumber: "
                    + "\(newest), txnRetryCounter: 0 } has already started on this session.")
        }
        if let current, current.number == number {
            throw .location(
                50911,
                "Cannot start a transaction with session id \(session.id.text) and transaction number \(number) because "
                    + "a transaction with the same transaction number is in state \(current.stateText)")
        }
        if let current, current.state == .inProgress { abort(current.serial, reason: "a newer transaction") }
        let level = try Self.transactionLevel(request)
        let stores = level == .snapshot ? shards.map(\.collections) : []
        let (time, moment) = (clock.latest, now)
        let serial = transactions.begin { serial in
            Transaction(
                serial: serial, session: session.id, number: number, startedAt: moment, level: level,
                readTimestamp: time, snapshot: stores, router: request.router, expiresAt: moment + .seconds(60))
        }
        events.schedule(.transactionExpires(serial), at: now + .seconds(60))
        return serial
    }

    private static func transactionLevel(_ request: CommandRequest) throws(CommandError) -> ReadConcern.Level {
        let level = request.readConcern.level ?? .local
        guard [.local, .majority, .snapshot].contains(level) else {
            throw .invalidOptions(
                "The readConcern level must be either 'local' (default), 'majority' or 'snapshot' in order to run in a "
                    + "transaction")
        }
        return level
    }

    /// - Throws: OperationNotSupportedInTransaction (263), InvalidOptions (72).
    func requireAllowedInTransaction(_ request: CommandRequest) throws(CommandError) {
        if request.name == "count" {
            throw .operationNotSupportedInTransaction(
                "Cannot run 'count' in a multi-document transaction. Please see "
                    + "http://dochub.mongodb.org/core/transaction-count for a recommended alternative.")
        }
        guard request.traits.contains(.allowedInTransaction) else {
            throw .operationNotSupportedInTransaction(
                "Cannot run '\(request.calledAs)' in a multi-document transaction.")
        }
        if ["config", "local", "admin"].contains(request.database), request.definition?.target != .operations,
            !request.traits.contains(.continuesCursor)
        {
            throw .operationNotSupportedInTransaction(
                "Cannot run command against the '\(request.database)' database in a transaction.")
        }
        if request.document["writeConcern"] != nil {
            throw .invalidOptions("writeConcern is not allowed within a multi-statement transaction")
        }
        if request.traits.contains(.readsLocallyInTransaction), let level = request.readConcern.level, level != .local {
            throw .invalidOptions(
                "Command \(request.calledAs) does not support \(request.readConcern.serverText) :: caused by :: read concern "
                    + "not supported")
        }
        try requireStagesAllowedInTransaction(request)
        if request.name == "distinct", let name = try? request.namespace(), catalog.collections.contains(name) {
            throw .operationNotSupportedInTransaction(
                "Cannot run 'distinct' on a sharded collection in a multi-document transaction. Please see "
                    + "http://dochub.mongodb.org/core/transaction-distinct for a recommended alternative.")
        }
    }

    /// Checks a command's pipeline, and that of the view which it reads.
    ///
    /// - Throws: OperationNotSupportedInTransaction (263).
    func requireStagesAllowedInTransaction(_ request: CommandRequest) throws(CommandError) {
        var stages = request.document["pipeline"]?.array ?? []
        if !catalog.views.isEmpty, !request.traits.contains(.refusesViews), let name = try? request.namespace() {
            stages = resolved(name).stages + stages
        }
        do throws(CommandError) { try requireAllowedInTransaction(stages) } catch {
            throw request.name == "find" ? error.inside("Encountered non-retryable error during query") : error
        }
    }

    private func requireAllowedInTransaction(_ stages: [BSONValue]) throws(CommandError) {
        for stage in stages {
            guard let (name, operand) = stage.document?.first else { continue }
            switch name {
            case "$out", "$merge":
                throw .operationNotSupportedInTransaction("\(name) cannot be used in a transaction")
            case "$unionWith", "$collStats", "$indexStats":
                throw .operationNotSupportedInTransaction(
                    "Stage not supported inside of a multi-document transaction: \(name)")
            case "$lookup": try requireAllowedInTransaction(operand.document?["pipeline"]?.array ?? [])
            case "$facet":
                for (_, facet) in operand.document ?? [:] { try requireAllowedInTransaction(facet.array ?? []) }
            default: continue
            }
        }
    }
}

extension Transaction {
    /// The participant's state in the server's messages.
    var stateText: String {
        switch state {
        case .inProgress: "TransactionState::kInProgress"
        case .committing: "TransactionState::kPrepared"
        case .committed: "TransactionState::kCommitted"
        case .aborted: "TransactionState::kAbortedWithPrepare"
        }
    }
}
