import ShardCluster
import ShellSyntax

/// "mongodb://host:port,host:port/database?options", "host/database", "host", or "set/host:port" as for `sh.addShard`.
struct Address {
    var hosts: [String] = []
    var database = "test"
    /// The replica set whose primary to connect to.
    var replicaSet: String?
    var options = ConnectionOptions()
    var login: Login?
    /// The database of the user who logs in.
    var authSource: String = "admin"

    /// - Parameter ignore: receives each option that is unknown or has an invalid value.
    init(_ text: String, at span: SourceSpan, ignore: (ShellError) throws(Interruption) -> Void) throws(Interruption) {
        let scheme: String? = ["mongodb://", "mongodb+srv://"].first { text.hasPrefix($0) }
        var rest: Substring = text.dropFirst(scheme?.count ?? 0)
        var source: String?
        if let question = rest.firstIndex(of: "?") {
            let query: Substring = rest[rest.index(after: question)...]
            options = try ConnectionOptions(query: query, at: span, ignore: ignore)
            if Self.option("directconnection", in: query) != "true" {
                replicaSet = Self.option("replicaset", in: query)
            }
            source = Self.option("authsource", in: query)
            rest = rest[..<question]
        }
        if let user = rest.lastIndex(of: "@") {
            let name = rest[..<user].prefix { $0 != ":" }
            login = Login(
                user: Credentials.percentDecoded(name),
                password: Credentials.percentDecoded(rest[name.endIndex..<user].dropFirst()))
            rest = rest[rest.index(after: user)...]
        }
        var (first, second): (Substring, Substring) = Self.split(rest)
        if scheme == nil, second.contains(where: { ".:,".contains($0) }) {
            replicaSet = String(first)
            (first, second) = Self.split(second)
        }
        hosts = first.contains(where: { $0 != "," }) ? first.split(separator: ",").map(String.init) : [String(first)]
        if !second.isEmpty { database = String(second) }
        authSource = source ?? (second.isEmpty ? authSource : database)
    }

    /// The address of a real server. Its driver checks the options, and knows more of them.
    init(remote text: String) {
        self = (try? Address(text, at: SourceSpan(start: 0, end: 0)) { _ in }) ?? Address()
    }

    private init() {}

    private static func split(_ text: Substring) -> (Substring, Substring) {
        let head: Substring = text.prefix { $0 != "/" }
        return (head, text[head.endIndex...].dropFirst())
    }

    private static func option(_ name: String, in query: Substring) -> String? {
        query.split(separator: "&").last { $0.lowercased().hasPrefix(name + "=") }
            .map { String($0.dropFirst(name.count + 1)) }
    }
}

extension Connection {
    /// The connection string that the prompt shows.
    var text: String {
        guard let node, node.contains("/") else { return "mongodb://\(node ?? "")/" }
        if node.contains("://") { return node }
        let set: Substring = node.prefix { $0 != "/" }
        return "mongodb://\(node.dropFirst(set.count + 1))/?replicaSet=\(set)"
    }
}
