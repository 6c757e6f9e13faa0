import BSON
import QueryLanguage

extension CommandError {
    static func noSuchTransaction(_ message: String) -> CommandError {
        CommandError(.noSuchTransaction, message).labelled(.transient)
    }

    static func migrationConflict(_ message: String) -> CommandError {
        CommandError(.migrationConflict, message).labelled(.transient)
    }

    /// A write conflict between two transactions.
    static func transactionConflict(isInsert: Bool) -> CommandError {
        CommandError(
            .writeConflict,
            isInsert
                ? "WriteConflict error: this operation conflicted with another operation. Please retry your operation "
                    + "or multi-document transaction."
                : "Caused by :: Write conflict during plan execution and yielding is disabled. :: Please retry your "
                    + "operation or multi-document transaction."
        ).labelled(.transient)
    }

    /// Tells `perform` that a command has to wait for a transaction; never returned to clients.
    static let blockedByTransaction = CommandError(code: 0, codeName: "BlockedByTransaction", message: "")

    var isBlocked: Bool { code == 0 && codeName == Self.blockedByTransaction.codeName }

    enum Label: String {
        case transient = "TransientTransactionError"
        case unknownCommit = "UnknownTransactionCommitResult"
        case retryableWrite = "RetryableWriteError"
        case resumableStream = "ResumableChangeStreamError"
        case nonResumableStream = "NonResumableChangeStreamError"
    }

    /// Adds an error label, from which drivers derive whether to retry.
    func labelled(_ label: Label) -> CommandError {
        var labels = extra?["errorLabels"]?.array ?? []
        guard !labels.contains(.string(label.rawValue)) else { return self }
        labels.append(.string(label.rawValue))
        var fields = extra ?? [:]
        fields["errorLabels"] = .array(labels)
        return CommandError(code: code, codeName: codeName, message: message, extra: fields)
    }

    /// Codes after which drivers may retry the whole transaction.
    private static let transient: [ErrorCode] = [
        .lockTimeout, .writeConflict, .snapshotTooOld, .snapshotUnavailable, .staleChunkHistory, .noSuchTransaction,
        .preparedTransactionInProgress, .migrationConflict, .staleConfig,
    ]

    /// Adds the labels that the server gives to an error of this command.
    func labelled(for request: CommandRequest) -> CommandError {
        guard let session = request.session, session.number != nil else { return self }
        if session.isTransaction {
            if Self.transient.contains(number: code) { return labelled(.transient) }
            if !request.traits.contains(.controlsTransaction) {
                return RetryableErrors.driverCodes.contains(code) ? labelled(.transient) : self
            }
        }
        return RetryableErrors.driverCodes.contains(code) ? labelled(.retryableWrite) : self
    }
}
