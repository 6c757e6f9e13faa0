import LabShell

/// `mongodb://user:password@hosts/database?options`, split into its parts, which stay percent-encoded.
struct ConnectionString: Sendable, Equatable {
    private var scheme: String
    private(set) var user: String?
    private var password: String?
    private var hosts: String
    private var database: String
    /// Each is "name=value".
    private var options: [String]

    private static let secretOptions: Set<String> = [
        "tlscertificatekeyfilepassword", "sslclientcertificatekeypassword", "authmechanismproperties",
    ]
    /// Without `socketTimeoutMS`, libmongoc times out after five minutes, which is too short for resharding.
    private static let defaults: [String] = ["socketTimeoutMS=2000000000", "appName=shardlab"]

    init(_ text: String) throws(RemoteError) {
        guard let scheme = ["mongodb://", "mongodb+srv://"].first(where: { text.hasPrefix($0) }) else {
            throw RemoteError("A connection string starts with mongodb:// or mongodb+srv://.")
        }
        let rest: Substring = text.dropFirst(scheme.count)
        let authority: Substring = rest.prefix { $0 != "/" && $0 != "?" }
        let tail: Substring = rest[authority.endIndex...]
        let parts: [Substring] = authority.split(separator: "@", omittingEmptySubsequences: false)
        let path: Substring = tail.prefix { $0 != "?" }
        let given: [Substring] = tail[path.endIndex...].dropFirst().split(separator: "&")
        // A stray @ probably ends an unescaped password, part of which would be parsed as a host and printed.
        let hasStrayAt: Bool = path.contains("@") || given.contains { $0.prefix { $0 != "=" }.contains("@") }
        guard parts.count <= 2, !hasStrayAt, !tail.contains("@") || Self.hasValidPorts(parts[parts.count - 1]),
            !text.utf8.contains(0)
        else {
            throw RemoteError(
                "The connection string is malformed. Percent-encode characters such as @ / ? in passwords and options.")
        }
        self.scheme = scheme
        hosts = String(parts[parts.count - 1])
        if parts.count == 2 {
            let name: Substring = parts[0].prefix { $0 != ":" }
            user = String(name)
            password = name.endIndex == parts[0].endIndex ? nil : String(parts[0][name.endIndex...].dropFirst())
        }
        database = String(path.dropFirst())
        options = given.map { $0.split(separator: "@", omittingEmptySubsequences: false).joined(separator: "%40") }
    }

    private static func hasValidPorts(_ hosts: Substring) -> Bool {
        hosts.split(separator: ",").allSatisfy { host in
            host.last == "]" || host.lastIndex(of: ":").map { UInt16(host[$0...].dropFirst()) != nil } ?? true
        }
    }

    var textForDriver: String {
        text(password: password, options: options + Self.defaults.filter { option(Self.name(of: $0)) == nil })
    }

    var textWithoutSecrets: String {
        text(password: nil, options: options.filter { !Self.secretOptions.contains(Self.name(of: $0)) })
    }

    var hasSecret: Bool { text(password: password, options: options) != textWithoutSecrets }

    /// Whether it names a user for a mechanism that takes a password, and no password.
    var lacksPassword: Bool {
        user != nil && password == nil && !["MONGODB-X509", "GSSAPI"].contains(option("authmechanism") ?? "")
    }

    /// - Parameter name: in lower case.
    func option(_ name: String) -> String? {
        options.last { Self.name(of: $0) == name }.map { String($0.dropFirst(name.count + 1)) }
    }

    mutating func setPassword(_ text: String) { password = Self.encoded(text) }

    var withoutCredentials: ConnectionString {
        var result: ConnectionString = self
        (result.user, result.password) = (nil, nil)
        result.options.removeAll { Self.name(of: $0).hasPrefix("auth") }
        return result
    }

    func loggedIn(as user: String, password: String, database: String) -> ConnectionString {
        var result: ConnectionString = withoutCredentials
        (result.user, result.password) = (Self.encoded(user), Self.encoded(password))
        result.options.append("authSource=\(Self.encoded(database))")
        return result
    }

    /// For a direct connection to another server of the same cluster: only the TLS options remain.
    func member(_ host: String) -> ConnectionString {
        var result: ConnectionString = withoutCredentials
        result.options = options.filter { ["tls", "ssl"].contains(Self.name(of: $0).prefix(3)) }
        if scheme == "mongodb+srv://", option("tls") == nil, option("ssl") == nil { result.options.append("tls=true") }
        result.options.append("directConnection=true")
        (result.scheme, result.hosts, result.database) = ("mongodb://", host, "")
        return result
    }

    private func text(password: String?, options: [String]) -> String {
        let credentials: String = user.map { $0 + (password.map { ":" + $0 } ?? "") + "@" } ?? ""
        let query: String = options.isEmpty ? "" : "?" + options.joined(separator: "&")
        return "\(scheme)\(credentials)\(hosts)/\(database)\(query)"
    }

    private static func name(of option: String) -> String { option.prefix { $0 != "=" }.lowercased() }

    private static func encoded(_ text: String) -> String {
        text.utf8.map { byte in
            let character = Character(Unicode.Scalar(byte))
            if byte < 0x80, character.isLetter || character.isNumber { return String(character) }
            return (byte < 0x10 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
        }.joined()
    }
}
