import BSON
import ShardCluster
import ShellSyntax

extension Machine {
    /// For `db = connect(...)`; false if the value is no database.
    mutating func connectDatabase(to value: Value) -> Bool {
        guard case .object(let reference) = value else { return false }
        switch state.heap[reference] {
        case .database(let name):
            state.client.database = name
            state.client.connection = Connection()
        case .linkedDatabase(let name, let link):
            state.client.database = name
            state.client.connection = Connection(node: link.node, options: link.options)
        default: return false
        }
        connection = state.client.connection
        return true
    }

    private var isBuiltManually: Bool { world.cluster.servers.isInUse }

    /// Connects to the node at an address, which has to answer.
    func connect(to host: String, at span: SourceSpan) throws(Interruption) -> Connection {
        guard let node = world.cluster.address(of: host) else {
            let near = nearest(String(host.prefix { $0 != "." && $0 != ":" }), in: world.cluster.nodeNames)
            throw .error(
                ShellError(
                    "MongoNetworkError", "getaddrinfo ENOTFOUND \(host).", at: span,
                    remedy: near.map { "Did you mean \($0)?" }
                        ?? (isBuiltManually
                            ? "servers.hosts() shows the hosts." : "rs.conf() and sh.status() show the hosts.")))
        }
        let reply = world.run(["hello": 1], database: "admin", on: host)
        guard reply["ok"]?.truthy == true else {
            let isRefused = reply["code"]?.int64 == 6
            throw .error(
                ShellError(
                    isRefused ? "MongoNetworkError" : "MongoServerSelectionError",
                    (isRefused ? "connect ECONNREFUSED " : "connection timed out: ") + host + ".", at: span,
                    remedy: isBuiltManually
                        ? "servers.list() shows what is running, and servers.log(process) shows what a process is waiting for."
                        : "The node may be down or unreachable. See faults.list()."))
        }
        return node == .router(0) && !isBuiltManually ? Connection() : Connection(node: host)
    }
}

/// "mongodb://host:port/database?options", "host/database" or "host".
struct Address {
    var host: String
    var database = "test"
    var options = ConnectionOptions()

    init(_ text: String, at span: SourceSpan, in machine: inout Machine) throws(Interruption) {
        var rest = Substring(text)
        if rest.hasPrefix("mongodb://") { rest = rest.dropFirst("mongodb://".count) }
        if let question = rest.firstIndex(of: "?") {
            options = try ConnectionOptions(query: rest[rest.index(after: question)...], at: span) {
                (problem) throws(Interruption) in try machine.ignore(problem)
            }
            rest = rest[..<question]
        }
        if let user = rest.lastIndex(of: "@") { rest = rest[rest.index(after: user)...] }
        guard let slash = rest.firstIndex(of: "/") else {
            host = String(rest)
            return
        }
        host = String(rest[..<slash])
        let name = rest[rest.index(after: slash)...]
        if !name.isEmpty { database = String(name) }
    }
}

let connecting: [Method] = [
    Method(
        "connect", [.string("address")], .reads,
        "A database on a new connection to a member or a router. `db = connect(...)` makes it the current database.",
        example: "connect(\"shard-01-b.shardlab.test:27018/admin\").hello()", result: "database"
    ) {
        (machine, call) throws(Interruption) in
        let address = try Address(machine.string(call[0]), at: call.span, in: &machine)
        var connection = try machine.connect(to: address.host, at: call.span)
        connection.options = address.options
        return try machine.object(
            connection == Connection() ? .database(address.database) : .linkedDatabase(address.database, connection))
    }
]
