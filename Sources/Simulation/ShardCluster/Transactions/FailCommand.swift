import BSON
import QueryLanguage
import SimKernel

/// The fail point `failCommand`, with which drivers test how they retry.
///
///     { configureFailPoint: "failCommand", mode: { times: 1 }, data: { failCommands: ["insert"], errorCode: 91 } }
extension Cluster {
    /// What `failCommand` does to a command on this process.
    struct FailedCommand {
        /// Nil if the command runs, and its reply gets only a write concern error or arrives late.
        fileprivate(set) var error: CommandError?
        fileprivate(set) var writeConcernError: BSONDocument?
        /// The labels for the write concern error; nil for the default labels.
        fileprivate var errorLabels: BSONValue?
        /// `blockTimeMS`
        fileprivate(set) var delay: Micros = 0
    }

    /// The effect of `failCommand` on a command; nil if no fail point applies.
    mutating func failure(of request: CommandRequest) -> FailedCommand? {
        guard !failPoints.isEmpty else { return nil }
        let host = host(of: request.node)
        guard
            let place = failPoints.firstIndex(where: { point in
                point.name == FailPoint.failCommand && point.host == host
                    && (point.data["failCommands"]?.array ?? []).contains {
                        $0.string.flatMap { CommandTable.definition(of: $0) }?.name == request.name
                    }
            })
        else { return nil }
        let data = failPoints[place].data
        if let name = data["namespace"]?.string, (try? request.namespace())?.text != name { return nil }
        if let name = data["appName"]?.string, clients[request.client].application != name { return nil }
        let (takesEffect, isOver) = failPoints[place].evaluate()
        if isOver { failPoints.remove(at: place) }
        guard takesEffect else { return nil }
        var failure = FailedCommand()
        if data["blockConnection"]?.truthy == true, let time = data["blockTimeMS"]?.int64 {
            failure.delay = .milliseconds(min(max(0, time), Self.maxBlockMs))
        }
        let closes: Bool = data["closeConnection"]?.truthy == true
        if request.client.connection != nil, closes || failure.delay > 0 {
            clients.failures.append(ClientTable.Failure(client: request.client, closesConnection: closes))
        }
        if closes {
            failure.error = .hostUnreachable("Connection closed by peer")
        } else if let code = data["errorCode"]?.int64.flatMap(Int32.init(exactly:)) {
            let labels = data["errorLabels"].map { (labels) -> BSONDocument in ["errorLabels": labels] }
            failure.error = CommandError(
                FailPoint.code(code), "Failing command via 'failCommand' failpoint", extra: labels)
        }
        failure.writeConcernError = data["writeConcernError"]?.document
        failure.errorLabels = data["errorLabels"]
        return failure
    }

    /// Applies a fail point to a command. The command still runs unless the fail point gives it an error.
    mutating func run(
        _ definition: CommandDefinition, _ request: CommandRequest, _ failure: FailedCommand, limit: Micros?
    ) throws(CommandError) -> CommandOutcome {
        if let limit, failure.delay > limit {
            return .reply(CommandError.timeLimitExceeded.reply, latency: limit)
        }
        if let error = failure.error {
            let hasLabels = error.extra?.contains("errorLabels") == true
            return .reply(
                (hasLabels ? error : error.labelled(for: request)).reply,
                latency: CommandCosts.roundTrip + failure.delay)
        }
        let outcome = usesFastPath(request) ? try perform(definition, request) : attempt(request, definition)
        var change = ReplyChange(delay: failure.delay)
        if let error = failure.writeConcernError {
            change.fields["writeConcernError"] = .document(error)
            let code = error["code"]?.int64.flatMap(Int32.init(exactly:)) ?? 0
            let usual = CommandError(code: code, codeName: "", message: "").labelled(for: request)
            // The statement has run, so neither it nor its transaction may be retried.
            let isStatement = request.session?.isTransaction == true && !request.traits.contains(.controlsTransaction)
            let labels = failure.errorLabels ?? (isStatement ? nil : usual.extra?["errorLabels"])
            if let labels { change.fields["errorLabels"] = labels }
        }
        switch outcome {
        case .reply(let reply, let latency): return .reply(change.applied(to: reply), latency: latency + change.delay)
        case .waiting(let operation):
            operations.replyChanges[operation] = change
            return outcome
        }
    }

    /// The error of the fail point `failGetMoreAfterCursorCheckout`, if it is set on this process.
    mutating func failureAfterCheckout(_ request: CommandRequest) -> CommandError? {
        guard !failPoints.isEmpty else { return nil }
        let host = host(of: request.node)
        guard let place = failPoints.firstIndex(where: { $0.name == FailPoint.failGetMore && $0.host == host }) else {
            return nil
        }
        let code = failPoints[place].data["errorCode"]?.int64.flatMap(Int32.init(exactly:)) ?? 1
        let (takesEffect, isOver) = failPoints[place].evaluate()
        if isOver { failPoints.remove(at: place) }
        guard takesEffect else { return nil }
        return CommandError(FailPoint.code(code), "Hit the '\(FailPoint.failGetMore)' failpoint")
    }

    /// The maximum `blockTimeMS`: one day.
    private static let maxBlockMs: Int64 = 86_400_000
}

/// What `failCommand` adds to the reply of a command that it lets run.
struct ReplyChange: Sendable {
    let delay: Micros
    var fields: BSONDocument = [:]

    func applied(to reply: BSONDocument) -> BSONDocument {
        var changed = reply
        for (key, value) in fields { changed[key] = value }
        return changed
    }
}

extension FailPoint {
    /// The errors with which drivers are tested.
    private static let namedCodes: [ErrorCode] = [
        .internalError, .badValue, .hostUnreachable, .hostNotFound, .unknownError, .illegalOperation, .lockTimeout,
        .cursorNotFound, .maxTimeMSExpired, .writeConcernFailed, .unknownReplWriteConcern, .networkTimeout,
        .shutdownInProgress, .unsatisfiableWriteConcern, .writeConflict, .failedToSatisfyReadPreference,
        .readConcernMajorityNotAvailableYet, .primarySteppedDown, .noSuchTransaction, .exceededTimeLimit,
        .socketException, .notWritablePrimary, .duplicateKey, .interruptedAtShutdown, .interrupted,
        .interruptedDueToReplStateChange, .notPrimaryNoSecondaryOk, .notPrimaryOrSecondary,
    ]

    fileprivate static func code(_ number: Int32) -> ErrorCode {
        namedCodes.first { $0.number == number } ?? .location(number)
    }
}
