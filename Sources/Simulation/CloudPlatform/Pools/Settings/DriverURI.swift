import BSON
import QueryLanguage
import ShardCluster
import Signatures

/// Parses `mongodb://user:password@host,host/database?name=value&...` into a login, hosts and options with canonical names.
struct DriverURI: Sendable, Hashable {
    let hosts: [String]
    /// Numbers and flags are converted. `readPreferenceTags` may be repeated, and becomes an array of documents.
    let options: BSONDocument
    let login: Credentials?
    /// Whether the driver talks only to its one host, even if that is in a set.
    let isDirect: Bool

    static let maxBytes = 4_096
    private static let scheme = "mongodb://"
    private static let numbers = PoolSettings.options.map(\.name) + ["maxStalenessSeconds", "wtimeoutMS"]
    private static let flags = ["retryWrites", "retryReads", "journal", "directConnection"]
    private static let texts = ["replicaSet", "readPreference", "readConcernLevel", "w", "authSource"]
    /// Options without an effect here: they concern only how a connection is made.
    private static let ignored = [
        "ssl", "tls", "tlsCAFile", "tlsCertificateKeyFile", "tlsCertificateKeyFilePassword", "tlsInsecure",
        "tlsAllowInvalidCertificates", "tlsAllowInvalidHostnames", "authMechanism",
        "authMechanismProperties", "appName", "connectTimeoutMS", "compressors", "zlibCompressionLevel",
    ]

    /// - Throws: FailedToParse (9).
    init(_ text: String) throws(CommandError) {
        guard text.utf8.count <= Self.maxBytes else { throw Self.problem("it is longer than 4,096 bytes") }
        guard !text.hasPrefix("mongodb+srv://") else {
            throw Self.problem("this simulator has no DNS for mongodb+srv://. Name the hosts after \"mongodb://\"")
        }
        guard text.hasPrefix(Self.scheme) else {
            throw Self.problem("it must begin with \"mongodb://\"")
        }
        let halves = text.dropFirst(Self.scheme.count).split(
            separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        let path = halves[0].split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        let parts = path[0].split(separator: "@", omittingEmptySubsequences: false)
        hosts = try Self.hosts(in: parts[parts.count - 1])
        var options = BSONDocument()
        var tags: [BSONValue] = []
        for pair in halves.count > 1 ? halves[1].split(separator: "&") : [] {
            let halves = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
            guard !halves[0].contains("@") else { throw Self.problem("in a password, percent-encode / and ?") }
            guard halves.count == 2 else { throw Self.problem("\"\(pair)\" is not name=value") }
            if halves[0].lowercased() == "readpreferencetags" {
                tags.append(.document(try Self.tagSet(halves[1])))
                continue
            }
            guard let (name, value) = try Self.option(halves[0], halves[1]) else { continue }
            guard options[name] == nil else { throw Self.problem("\(name) is given twice") }
            options.append(name, value)
        }
        if !tags.isEmpty { options.append("readPreferenceTags", .array(tags)) }
        isDirect = options["directConnection"] == true
        guard !isDirect || hosts.count == 1 else { throw Self.problem("directConnection allows only one host") }
        let database = options["authSource"]?.string ?? path.dropFirst().first { !$0.isEmpty }.map(String.init)
        login = try Self.login(parts.dropLast(), database: database ?? "admin")
        self.options = options
    }

    private static func hosts(in text: Substring) throws(CommandError) -> [String] {
        let hosts = text.split(separator: ",").map(String.init)
        guard !hosts.isEmpty else { throw problem("a host is needed after \"mongodb://\"") }
        for host in hosts {
            // An IPv6 address is in brackets.
            let port = host[(host.lastIndex(of: "]") ?? host.startIndex)...].drop { $0 != ":" }
            guard port.isEmpty || UInt16(port.dropFirst()) ?? 0 > 0 else {
                throw problem("a port must be from 1 to 65535. In a password, percent-encode / and ?")
            }
        }
        return hosts
    }

    /// - Parameter parts: The texts before each `@`.
    private static func login(_ parts: ArraySlice<Substring>, database: String) throws(CommandError) -> Credentials? {
        guard let fields = parts.first?.split(separator: ":", omittingEmptySubsequences: false) else { return nil }
        guard parts.count == 1, fields.count <= 2, !fields[0].isEmpty else {
            throw problem("a login must be user:password, with each @ and : in them percent-encoded")
        }
        return Credentials(
            user: Credentials.percentDecoded(fields[0]),
            password: Credentials.percentDecoded(fields.dropFirst().first ?? ""), database: database)
    }

    /// Parses a tag set such as "region:EU_WEST_1,provider:AWS". An empty set matches any member.
    private static func tagSet(_ text: String) throws(CommandError) -> BSONDocument {
        var tags = BSONDocument()
        for pair in text.split(separator: ",") {
            let halves = pair.split(separator: ":", maxSplits: 1).map(String.init)
            guard halves.count == 2 else { throw problem("readPreferenceTags: \"\(pair)\" is not name:value") }
            tags.append(halves[0], .string(halves[1]))
        }
        return tags
    }

    private static func option(_ given: String, _ text: String) throws(CommandError) -> (String, BSONValue)? {
        func known(_ names: [String]) -> String? { names.first { $0.lowercased() == given.lowercased() } }
        if let name = known(numbers) {
            guard let number = Int64(text) else { throw problem("\(name) must be a whole number, not \"\(text)\"") }
            return (name, .int64(number))
        }
        if let name = known(flags) {
            guard let flag = Bool(text) else { throw problem("\(name) must be true or false, not \"\(text)\"") }
            return (name, .bool(flag))
        }
        if let name = known(texts) {
            return (name, name == "w" ? Int64(text).map { .int64($0) } ?? .string(text) : .string(text))
        }
        guard known(ignored) != nil else { throw unsupported(given) }
        return nil
    }

    static func unsupported(_ option: String) -> CommandError {
        problem("this simulator does not support the option \"\(option)\"")
    }

    private static func problem(_ what: String) -> CommandError {
        CommandError(.failedToParse, "Invalid connection string: \(what).")
    }
}
