import BSON
import QueryLanguage
import ShardCluster
import ShellSyntax
import Signatures

extension Machine {
    func receiverSession(_ call: Call) throws(Interruption) -> Int {
        guard case .object(let reference) = call.receiver, case .session(let place) = state.heap[reference],
            state.client.sessions.indices.contains(place)
        else { throw .error(ShellError("", "This is not a session.", at: call.span)) }
        try requireOpen(place, at: call.span)
        return place
    }

    /// Throws if the session has ended.
    func requireOpen(_ place: Int?, at span: SourceSpan?) throws(Interruption) {
        guard let place, state.client.sessions.indices.contains(place), state.client.sessions[place].isEnded else {
            return
        }
        throw .error(
            ShellError(
                "MongoExpiredSessionError", "Cannot use a session that has ended.", at: span,
                remedy: "Start another: db.getMongo().startSession()."))
    }

    func transactionError(_ message: String, _ call: Call) -> Interruption {
        .error(ShellError("MongoTransactionError", message, at: call.span))
    }

    mutating func startTransaction(_ place: Int, _ options: BSONDocument, _ call: Call) throws(Interruption) {
        let session = state.client.sessions[place]
        guard !session.isInTransaction else { throw transactionError("Transaction already in progress", call) }
        guard session.kind != .snapshot else {
            throw .error(
                ShellError(
                    "MongoCompatibilityError", "Transactions are not supported in snapshot sessions", at: call.span))
        }
        var all = self.options(of: session.home).transactionDefaults
        for (key, value) in session.defaults { all[key] = value }
        for (key, value) in options { all[key] = value }
        guard all["writeConcern"]?.document?["w"]?.int64 != 0 else {
            throw transactionError("Transactions do not support unacknowledged write concern", call)
        }
        state.client.sessions[place].options = all
        state.client.sessions[place].number += 1
        state.client.sessions[place].transaction = .starting
        transactionSession = place
        if let name = variable(holdingSession: place) { world.simulation?.nameSession(session.id, name) }
    }

    private func variable(holdingSession place: Int) -> String? {
        guard case .scope(let globals) = state.heap[state.globals] else { return nil }
        let position = globals.bindings.firstIndex { binding in
            guard case .object(let reference) = binding.value, case .session(place) = state.heap[reference] else {
                return false
            }
            return true
        }
        return position.map { globals.names[$0] }
    }

    /// Throws if a read in a transaction has a read preference other than primary.
    func requirePrimary(for command: BSONDocument, at span: SourceSpan?) throws(Interruption) {
        guard let place = connection.session, state.client.sessions[place].isInTransaction,
            CommandTable.definition(of: command)?.traits.contains(.readsDocuments) == true
        else { return }
        let preference = command["$readPreference"] ?? state.client.sessions[place].options["readPreference"]
        guard let mode = preference?.string ?? preference?.document?["mode"]?.string, mode != "primary" else { return }
        throw .error(
            ShellError(
                "MongoTransactionError", "Read preference in a transaction must be primary, not: \(mode)", at: span))
    }

    mutating func commitTransaction(_ place: Int, _ call: Call) throws(Interruption) {
        switch state.client.sessions[place].transaction {
        case .none: throw transactionError("No transaction started", call)
        case .aborted: throw transactionError("Cannot call commitTransaction after calling abortTransaction", call)
        case .starting, .committed(isEmpty: true):
            state.client.sessions[place].transaction = .committed(isEmpty: true)
            return
        case .inProgress, .committed(isEmpty: false): try countWriteForCrash()
        }
        let isRetry = state.client.sessions[place].transaction != .inProgress
        state.client.sessions[place].transaction = .committed(isEmpty: false)
        let options = state.client.sessions[place].options
        var command: BSONDocument = ["commitTransaction": 1]
        if isRetry {
            command.append("writeConcern", ["w": "majority", "wtimeout": 10_000])
        } else if let concern = options["writeConcern"] {
            command.append("writeConcern", concern)
        }
        if let limit = options["maxCommitTimeMS"] { command.append("maxTimeMS", limit) }
        try endTransaction(command, place, call)
    }

    mutating func abortTransaction(_ place: Int, _ call: Call) throws(Interruption) {
        switch state.client.sessions[place].transaction {
        case .none: throw transactionError("No transaction started", call)
        case .aborted: throw transactionError("Cannot call abortTransaction twice", call)
        case .committed: throw transactionError("Cannot call abortTransaction after calling commitTransaction", call)
        case .starting: state.client.sessions[place].transaction = .aborted
        case .inProgress:
            state.client.sessions[place].transaction = .aborted
            // As in drivers, the transaction is over for the client whatever the server replies.
            try? endTransaction(["abortTransaction": 1], place, call)
        }
    }

    private mutating func endTransaction(_ command: BSONDocument, _ place: Int, _ call: Call) throws(Interruption) {
        var command = command
        command.append("lsid", .document(state.client.sessions[place].lsid))
        command.append("txnNumber", .int64(state.client.sessions[place].number))
        command.append("autocommit", false)
        let reply = try using(state.client.sessions[place].link(place)) { (machine) throws(Interruption) in
            do throws(Interruption) {
                return try machine.command(command, on: "admin", at: call.span)
            } catch { throw Self.unknownCommit(error) }
        }
        do throws(Interruption) { try checkWriteConcern(reply, at: call.span) } catch {
            throw Self.unknownCommit(error)
        }
    }

    /// Adds UnknownTransactionCommitResult to an error that leaves it unknown whether the transaction committed.
    ///
    /// Source: the drivers' specification of transactions.
    private static func unknownCommit(_ interruption: Interruption) -> Interruption {
        guard case .error(var error) = interruption, let code = error.code else { return interruption }
        let isUnknown =
            error.name == "MongoWriteConcernError"
            ? ![.unknownReplWriteConcern, .unsatisfiableWriteConcern].contains(number: code)
            : code == ErrorCode.maxTimeMSExpired.number || RetryableErrors.driverCodes.contains(code)
        if isUnknown, !error.labels.contains("UnknownTransactionCommitResult") {
            error.labels.append("UnknownTransactionCommitResult")
        }
        return .error(error)
    }
}

private let sessionMethods: [Method] = [
    Method(
        "getDatabase", [.string("name")], .reads, "A database whose commands use the session.",
        example: "session.getDatabase(\"shop\").orders.insertOne({ qty: 1 })", result: "database"
    ) { machine, call in
        let place = try machine.receiverSession(call)
        let link = machine.state.client.sessions[place].link(place)
        return try machine.object(.linkedDatabase(machine.string(call[0]), link))
    },
    Method(
        "startTransaction", [.options(SessionOptions.transaction).optional], .writes,
        "Starts a transaction, whose snapshot is taken by the first statement.",
        example: "session.startTransaction({ readConcern: { level: \"snapshot\" } })"
    ) { machine, call in
        let place = try machine.receiverSession(call)
        try machine.startTransaction(place, try machine.options(call[0], at: call.span), call)
        return .undefined
    },
    Method("commitTransaction", [], .writes, "Commits the transaction.") { machine, call in
        try machine.commitTransaction(try machine.receiverSession(call), call)
        return .undefined
    },
    Method("abortTransaction", [], .writes, "Discards the transaction's writes.") { machine, call in
        try machine.abortTransaction(try machine.receiverSession(call), call)
        return .undefined
    },
    Method(
        "withTransaction", [.function("f"), .options(SessionOptions.transaction).optional], .writes,
        "Runs a function in a transaction, and retries it after transient errors.",
        example: "session.withTransaction(() => { session.getDatabase(\"shop\").orders.insertOne({ qty: 1 }) })"
    ) { machine, call in try machine.withTransaction(call)
    },
    Method("endSession", [], .writes, "Ends the session and aborts its open transaction.") { machine, call in
        let place = try machine.receiverSession(call)
        if machine.state.client.sessions[place].isInTransaction { try machine.abortTransaction(place, call) }
        let id = machine.state.client.sessions[place].lsid
        machine.state.client.sessions[place].isEnded = true
        _ = try machine.command(["endSessions": [.document(id)]], on: "admin", at: call.span)
        return .undefined
    },
    Method("getSessionId", [], .reads, "The session's id.") { machine, call in
        let place = try machine.receiverSession(call)
        return machine.value(of: .document(machine.state.client.sessions[place].lsid))
    },
    Method("hasEnded", [], .reads, "Whether it has ended.") { machine, call in
        guard case .object(let reference) = call.receiver, case .session(let place) = machine.state.heap[reference]
        else { return .bool(true) }
        return .bool(machine.state.client.sessions[place].isEnded)
    },
]

let sessionTable = MemberTable(
    "session", "A client session from `db.getMongo().startSession()`",
    (sessionMethods + sessionState).map(\.checkingOptions))

/// `db.getMongo().startSession()`.
let startSession = Method(
    "startSession", [.options(SessionOptions.session).optional], .writes,
    "Starts a session, for transactions and causal consistency.",
    example: "const session = db.getMongo().startSession()",
    result: "session"
) { machine, call in
    let options = try machine.options(call[0], at: call.span)
    let isSnapshot = options["snapshot"]?.truthy == true
    let isCausal = options["causalConsistency"]?.truthy ?? !isSnapshot
    guard !isSnapshot || !isCausal else {
        throw Interruption.error(
            ShellError(
                "MongoInvalidArgumentError",
                "Properties \"causalConsistency\" and \"snapshot\" are mutually exclusive", at: call.span))
    }
    var defaults = options["defaultTransactionOptions"]?.document ?? [:]
    for key in SessionOptions.concerns.map(\.name) { if let value = options[key] { defaults[key] = value } }
    var session = machine.newSession(isSnapshot ? .snapshot : isCausal ? .causal : .independent, defaults: defaults)
    if let retries = options["retryWrites"]?.truthy { session.home.options.retriesWrites = retries }
    session.startOptions = options
    machine.state.client.sessions.append(session)
    return try machine.object(.session(machine.state.client.sessions.count - 1))
}

/// The options of `startSession` and `startTransaction`.
enum SessionOptions {
    static let concerns: [MethodOption] = [
        MethodOption("readConcern", .other("a document with a level"), "Which data a transaction reads."),
        MethodOption("writeConcern", .other("a document with w"), "Which members must acknowledge a commit."),
        MethodOption(
            "readPreference", .other("a document with a mode"),
            "Which member to read from; in a transaction, the primary."),
    ]
    static let transaction: [MethodOption] =
        concerns + [MethodOption("maxCommitTimeMS", .integer(0...(.max)), "How long a commit may take.")]
    static let session: [MethodOption] =
        concerns + [
            MethodOption(
                "causalConsistency", .flag, "Whether reads follow the session's own operations.", default: "true"),
            MethodOption("snapshot", .flag, "Whether all reads use the same snapshot.", default: "false"),
            MethodOption("retryWrites", .flag, "Whether a failed write is retried.", default: "true"),
            MethodOption(
                "defaultTransactionOptions", .document(transaction),
                "The same for transactions only. mongosh ignores it."),
        ]
}
