import BSON
import CloudPlatform
import ShardCluster
import ShellSyntax
import Signatures
import Wording

extension Machine {
    /// Handles `db = connect(...)`. Returns false if the value is not a database.
    mutating func connectDatabase(to value: Value) -> Bool {
        guard case .object(let reference) = value else { return false }
        switch state.heap[reference] {
        case .database(let name):
            state.client.database = name
            state.client.connection = Connection()
        case .linkedDatabase(let name, let link):
            state.client.database = name
            state.client.connection = link
            state.client.connection.session = nil
        default: return false
        }
        connection = state.client.connection
        world.simulation?.markShell(at: connection.node)
        return true
    }

    mutating func numbered(_ link: Connection) -> Connection {
        state.client.connectionCount += 1
        var link = link
        link.number = state.client.connectionCount
        return link
    }

    mutating func ping(_ link: Connection, at span: SourceSpan) throws(Interruption) {
        _ = try using(link) { (machine) throws(Interruption) in try machine.command(["ping": 1], on: "admin", at: span)
        }
    }

    mutating func address(_ text: String, at span: SourceSpan) throws(Interruption) -> Address {
        try Address(text, at: span) { (problem) throws(Interruption) in try ignore(problem) }
    }

    /// Opens the connection for `connect(...)`.
    fileprivate mutating func connect(
        to text: String, at span: SourceSpan
    ) throws(Interruption) -> (connection: Connection, database: String) {
        if let cluster = world.remote { return try connect(to: text, on: cluster, at: span) }
        let address = try addressFromShell(text, at: span)
        let node = try simulation(for: "connect", at: span).discover(address, at: span)
        try admit(address, on: node, at: span)
        return (numbered(Connection(node: node, options: address.options)), address.database)
    }

    /// A connection from JavaScript counts as local. Its login is used where the node has access control.
    private mutating func admit(_ address: Address, on node: String?, at span: SourceSpan) throws(Interruption) {
        guard let sandbox = world.simulation else { return }
        if let node { sandbox.admitShell(to: node, isLoopback: true) }
        guard let login = address.login,
            sandbox.cluster.requiresLogin(node.flatMap(sandbox.cluster.address(of:)) ?? sandbox.cluster.defaultNode)
        else { return }
        try logIn(login, of: address, on: node, at: span)
    }

    /// Opens the connection for `Mongo(...)`. If the address is a single node, a failure is reported as a ping error.
    mutating func openAndPing(_ text: String, at span: SourceSpan) throws(Interruption) -> Connection {
        let address = world.remote == nil ? try addressFromShell(text, at: span) : nil
        guard let address, address.hosts.count == 1, address.replicaSet == nil else {
            return try connect(to: text, at: span).connection
        }
        let link = numbered(Connection(node: address.hosts.first, options: address.options))
        try ping(link, at: span)
        try admit(address, on: link.node, at: span)
        return link
    }
}

extension SandboxPointer {
    private var isBuiltManually: Bool { cluster.servers.isInUse }

    /// Tries the seed hosts in turn, as a driver does. Returns the node for commands; nil for the first router.
    func discover(_ address: Address, at span: SourceSpan) throws(Interruption) -> String? {
        var failure: ShellError?
        for host in address.hosts {
            do throws(ShellError) {
                return try node(behind: host, of: address, at: span)
            } catch {
                failure = failure ?? error
            }
        }
        throw .error(failure ?? ShellError("MongoParseError", "The address has no host.", at: span))
    }

    private func node(behind host: String, of address: Address, at span: SourceSpan) throws(ShellError) -> String? {
        let reply = try hello(host, at: span)
        let set = reply["setName"]?.string
        if let wanted = address.replicaSet, wanted != set {
            throw ShellError(
                "MongoServerSelectionError", "\(host) is not a member of the replica set \(wanted).", at: span,
                remedy: set.map { "Its set is \($0)." } ?? "Leave out replicaSet for a router or a standalone server.")
        }
        if let set, address.replicaSet != nil || address.hosts.count > 1 {
            return "\(set)/\(cluster.address(of: host).map(cluster.host(of:)) ?? host)"
        }
        return cluster.address(of: host) == .router(0) && !isBuiltManually ? nil : host
    }

    private func hello(_ host: String, at span: SourceSpan) throws(ShellError) -> BSONDocument {
        guard cluster.address(of: host) != nil else {
            let near = nearest(String(host.prefix { $0 != "." && $0 != ":" }), in: cluster.nodeNames)
            throw ShellError(
                "MongoNetworkError", "getaddrinfo ENOTFOUND \(host).", at: span,
                remedy: near.map { "Did you mean \($0)?" }
                    ?? (isBuiltManually
                        ? "servers.hosts() shows the hosts." : "rs.conf() and sh.status() show the hosts."))
        }
        let reply = run(["hello": 1], database: "admin", on: host)
        guard reply["ok"]?.truthy == true else {
            if reply["codeName"]?.string == "ShutdownInProgress", let message = reply["errmsg"]?.string {
                throw ShellError("MongoServerSelectionError", message, at: span)
            }
            let isRefused = reply["code"]?.int64 == 6
            throw ShellError(
                isRefused ? "MongoNetworkError" : "MongoServerSelectionError",
                (isRefused ? "connect ECONNREFUSED " : "connection timed out: ") + host + ".", at: span,
                remedy: isBuiltManually
                    ? "servers.list() shows what is running, and servers.log(process) shows what a process is waiting for."
                    : "The node may be down or unreachable." + (cluster.hidesFaults ? "" : " See faults.list()."))
        }
        return reply
    }
}

let connecting: [Method] = [
    Method(
        "connect", [.string("address")], .reads,
        "A database on a new connection to a member, a replica set or a router. `db = connect(...)` makes it the current database.",
        example: "connect(\"shard-01-b.shardlab.test:27018/admin\").hello()", result: "database"
    ) { machine, call in
        let (connection, database) = try machine.connect(to: machine.string(call[0]), at: call.span)
        return try machine.object(
            connection == Connection() ? .database(database) : .linkedDatabase(database, connection))
    }
]
