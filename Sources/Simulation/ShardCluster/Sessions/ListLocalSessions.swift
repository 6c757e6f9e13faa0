import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// The documents of `$listLocalSessions`.
    ///
    /// - Throws: TypeMismatch (14), IDLUnknownField (40415).
    func localSessions(_ operand: BSONValue) throws(CommandError) -> [BSONDocument] {
        let name = SourceStage.localSessions.rawValue
        guard let document = operand.document else {
            throw .typeMismatch("\(name) options must be specified in an object, but found: \(operand.typeName)")
        }
        _ = try CommandArguments(statement: document, at: name, fields: ["allUsers", "users"])
        return sessionCache.sessions(at: now).map { session in
            ["_id": .document(session.id.document), "lastUse": .date(VirtualDate.ms(session.lastUse))]
        }
    }

    /// killAllSessions: ends every session and what it does.
    mutating func killAllSessions(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        guard let users = request.target.array else {
            throw .typeMismatch(
                "BSON field '\(request.calledAs).\(request.calledAs)' is the wrong type '\(request.target.typeName)', expected "
                    + "type 'array'")
        }
        guard users.isEmpty else {
            throw .commandNotSupported("\(request.calledAs) for some users only is not available in this cluster")
        }
        for transaction in transactions.open where transaction.state == .inProgress {
            abort(transaction.serial, reason: request.name)
        }
        for session in sessionCache.sessions(at: now) { sessionCache.end(session.id) }
        return .reply(success(), latency: CommandCosts.roundTrip)
    }
}
