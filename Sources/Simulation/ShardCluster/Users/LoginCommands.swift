import BSON
import QueryLanguage
import SimKernel

/// Commands by which drivers log in and out.
extension CommandTable {
    static let loginCommands: [CommandDefinition] = [
        CommandDefinition("saslStart", requires: .anybody, traits: .needsNoReplicaSet, help: "start logging in") {
            try $0.saslStart($1)
        },
        CommandDefinition("saslContinue", requires: .anybody, traits: .needsNoReplicaSet, help: "continue logging in") {
            try $0.saslContinue($1)
        },
        CommandDefinition("logout", requires: .anybody, traits: .needsNoReplicaSet, help: "log out of a database") {
            $0.logout($1)
        },
        CommandDefinition(
            "connectionStatus", requires: .anybody, traits: [.reportsState, .refusesWriteConcern, .needsNoReplicaSet],
            help: "who is logged in on this connection"
        ) { try $0.connectionStatus($1) },
    ]
}

extension Cluster {
    /// Limited because the message is stored before the client has authenticated.
    private static let maxFirstMessageBytes = 16 * 1_024

    fileprivate mutating func saslStart(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["mechanism", "payload", "options", "autoAuthorize"])
        guard let text = try arguments.string("mechanism"), let mechanism = ScramMechanism(rawValue: text) else {
            throw CommandError(
                .mechanismUnavailable,
                "Received authentication for mechanism \(arguments["mechanism"]?.string ?? "") which is not enabled")
        }
        let message = try Self.payload(arguments)
        guard message.count <= Self.maxFirstMessageBytes || request.client.connection == nil else {
            throw .badValue("The first SCRAM message may have at most \(Self.maxFirstMessageBytes) bytes")
        }
        let directory = users
        var conversation = try ScramConversation(
            mechanism, database: request.database, message: message, nonce: clients[request.client].nonce + nonce()
        ) { name throws(CommandError) in
            guard let found = directory.user(AccountName(name, request.database))?.credential(mechanism) else {
                throw .authenticationFailed("Authentication failed.")
            }
            return found
        }
        if request.client.connection != nil,
            clients.users(of: request.client).contains(where: { $0 != conversation.account })
        {
            throw .authenticationFailed("Each client connection may only be authenticated once.")
        }
        let options = try arguments.document("options")
        conversation.skipsEmptyExchange = options?["skipEmptyExchange"]?.truthy == true
        clients[request.client].conversation = conversation
        return step(conversation.serverFirst, isDone: false)
    }

    fileprivate mutating func saslContinue(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["conversationId", "payload"])
        guard var conversation = clients[request.client].conversation, arguments["conversationId"]?.int64 == 1 else {
            throw CommandError(.protocolError, "No SASL session state found")
        }
        let message = try Self.payload(arguments)
        if conversation.isProven, message.isEmpty { return finish(conversation, "", request.client) }
        do throws(CommandError) {
            let answer = try conversation.verify(message)
            if conversation.skipsEmptyExchange { return finish(conversation, answer, request.client) }
            clients[request.client].conversation = conversation
            return step(answer, isDone: false)
        } catch {
            clients[request.client].conversation = nil
            throw error
        }
    }

    /// Completes a login. The shell has at most one user per database, so this replaces an earlier user of that
    /// database.
    private mutating func finish(
        _ conversation: ScramConversation, _ answer: String, _ client: ClientID
    ) -> CommandOutcome {
        var state = clients[client]
        state.users.removeAll { $0.database == conversation.database }
        state.users.append(conversation.account)
        state.conversation = conversation
        clients[client] = state
        return step(answer, isDone: true)
    }

    private func step(_ text: String, isDone: Bool) -> CommandOutcome {
        let payload = BSONBinary(subtype: 0, bytes: Array(text.utf8))
        return .reply(
            success(["conversationId": 1, "done": .bool(isDone), "payload": .binary(payload)]),
            latency: CommandCosts.local)
    }

    private static func payload(_ arguments: CommandArguments) throws(CommandError) -> [UInt8] {
        switch try arguments.require(arguments["payload"], "payload") {
        case .binary(let binary): return binary.bytes
        case .string(let text): return Base64.bytes(text) ?? Array(text.utf8)
        case let other:
            throw .typeMismatch(
                "BSON field '\(arguments.command).payload' is the wrong type '\(other.typeName)', expected types "
                    + "'[binData, string']")
        }
    }

    /// A random SCRAM nonce of 24 Base64 characters.
    package mutating func nonce() -> String {
        Base64.text((0..<18).map { _ in UInt8(truncatingIfNeeded: generator.next() >> 24) })
    }

    fileprivate mutating func logout(_ request: CommandRequest) -> CommandOutcome {
        var state = clients[request.client]
        state.users.removeAll { $0.database == request.database }
        state.conversation = nil
        clients[request.client] = state
        return .reply(success(), latency: CommandCosts.local)
    }

    fileprivate func connectionStatus(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["showPrivileges"])
        let names = clients.users(of: request.client)
        let roles = users.closure(of: names.flatMap { users.user($0)?.roles ?? [] })
        var info: BSONDocument = [
            "authenticatedUsers": .array(names.map { .document($0.userDocument) }),
            "authenticatedUserRoles": .array(roles.map { .document($0.roleDocument) }),
        ]
        if try arguments.bool("showPrivileges") == true {
            info.append(
                "authenticatedUserPrivileges",
                .array(users.privileges(of: roles).map { .document($0.document) }))
        }
        return .reply(success(["authInfo": .document(info)]), latency: CommandCosts.local)
    }
}
