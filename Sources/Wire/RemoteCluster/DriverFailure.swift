import BSON
import CMongoC

/// Why a command has no reply from a server.
struct DriverFailure: Error, Sendable {
    enum Kind: Sendable {
        /// The command was not sent.
        case unreachable
        /// The command may have run.
        case connectionLost
        case authentication
        case invalid
        case timedOut
        case interrupted
    }

    let kind: Kind
    let message: String

    init(_ kind: Kind, _ message: String) {
        self.kind = kind
        self.message = message
    }

    init(_ error: bson_error_t, wasSent: Bool) {
        message = error.text
        switch Int(error.domain) {
        case MONGOC_ERROR_CLIENT where error.code == MONGOC_ERROR_CLIENT_AUTHENTICATE: kind = .authentication
        case MONGOC_ERROR_STREAM, MONGOC_ERROR_PROTOCOL, MONGOC_ERROR_SERVER_SELECTION:
            kind = wasSent ? .connectionLost : .unreachable
        default: kind = wasSent ? .invalid : .unreachable
        }
    }

    /// The failure as an error reply, with the error labels that the driver specifications require.
    func reply(to command: BSONDocument) -> BSONDocument {
        let (code, name): (Int32, String) =
            switch kind {
            case .unreachable: (133, "FailedToSatisfyReadPreference")
            case .connectionLost: (6, "HostUnreachable")
            case .authentication: (18, "AuthenticationFailed")
            case .invalid: (2, "BadValue")
            case .timedOut: (50, "MaxTimeMSExpired")
            case .interrupted: (11_601, "Interrupted")
            }
        var reply: BSONDocument = [
            "ok": 0, "errmsg": .string(message), "code": .int32(code), "codeName": .string(name),
        ]
        let labels: [BSONValue] = labels(for: command).map(BSONValue.string)
        if !labels.isEmpty { reply.append("errorLabels", .array(labels)) }
        return reply
    }

    private func labels(for command: BSONDocument) -> [String] {
        guard kind == .unreachable || kind == .connectionLost, command["txnNumber"] != nil else { return [] }
        let isCommit: Bool = command.firstKey == "commitTransaction"
        if command["autocommit"] != nil, !isCommit, command.firstKey != "abortTransaction" {
            return ["TransientTransactionError"]
        }
        return [kind == .connectionLost ? "RetryableWriteError" : "NoWritesPerformed"]
            + (isCommit ? ["UnknownTransactionCommitResult"] : [])
    }
}
