package import QueryLanguage

/// The login of a connection string, for the platform's drivers.
package struct Credentials: Sendable, Hashable {
    package let user: String
    package let database: String
    private let password: String
    /// Whether the password fits a stored credential. Each comparison takes about ten milliseconds.
    private var verdicts: [ScramCredential: Bool] = [:]

    package init(user: String, password: String, database: String) {
        self.user = user
        self.password = password
        self.database = database
    }

    /// Decodes a user or a password of a connection string. A `%` without two hexadecimal digits stays.
    package static func percentDecoded(_ text: Substring) -> String {
        let parts = text.split(separator: "%", omittingEmptySubsequences: false)
        var bytes = Array(parts[0].utf8)
        for part in parts.dropFirst() {
            let byte = UInt8(part.prefix(2), radix: 16)
            bytes.append(byte ?? UInt8(ascii: "%"))
            bytes += part.dropFirst(byte == nil ? 0 : 2).utf8
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Checks the password against the users that a node knows.
    ///
    /// - Throws: AuthenticationFailed (18).
    package mutating func verify(on node: NodeAddress, in cluster: Cluster) throws(CommandError) {
        let failure = CommandError.authenticationFailed("Authentication failed.")
        guard let (mechanism, stored) = cluster.users(at: node).user(AccountName(user, database))?.credentials.last
        else { throw failure }
        if verdicts[stored] == nil {
            let derived = ScramCredential(
                mechanism, user: user, password: password, salt: stored.salt, iterations: stored.iterations)
            verdicts[stored] = derived == stored
        }
        guard verdicts[stored] == true else { throw failure }
    }
}

extension Cluster {
    /// The platform's client for a login that has been verified, or for connections without a login.
    package mutating func client(loggedInWith login: Credentials?) -> ClientID {
        guard let login else { return .anonymous }
        return clients.platformClient(of: AccountName(login.user, login.database))
    }

    /// Manually started sets and standalones have users of their own.
    fileprivate func users(at node: NodeAddress) -> UserDirectory {
        guard servers.isInUse else { return users }
        switch node {
        case .primary(let shard), .member(let shard, _): return self[shard].users
        case .server(let index): return servers.processes[index].storage.map { self[$0].users } ?? UserDirectory()
        default: return users
        }
    }
}
