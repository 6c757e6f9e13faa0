import BSON
import QueryLanguage
import ShardCluster
import SimKernel

/// An application's driver between two restarts: its URI, the set that it has discovered, and its logins.
struct AppConnection: Sendable {
    let text: String
    private let uri: Result<DriverURI, CommandError>
    private(set) var login: Credentials?
    /// Fields for each read command and each write command.
    private(set) var readOptions = BSONDocument()
    private(set) var writeOptions = BSONDocument()
    /// Once a seed has named its set, the driver follows the set's configuration instead of the seeds.
    private var set: SetRef?
    /// The processes that have accepted the login.
    private var loggedIn: Set<Process> = []
    /// Waiting requests share one search for a server.
    private var lastSearch: (error: CommandError, at: Micros, isWrite: Bool)?

    private struct Process: Hashable {
        let node: NodeAddress
        let startedAt: Micros
    }

    /// The minimum interval between two searches for a server.
    static let searchInterval: Micros = .milliseconds(250)

    init(_ text: String) {
        self.text = text
        do throws(CommandError) {
            let parsed = try DriverURI(text)
            let options = try parsed.commandOptions
            guard options.write["writeConcern"]?.document?["w"]?.int64 != 0 else {
                throw .badValue("The application needs acknowledged writes. Remove w=0.")
            }
            readOptions = options.read
            writeOptions = options.write
            login = parsed.login
            uri = .success(parsed)
        } catch {
            uri = .failure(.invalidURI(error.message))
        }
    }

    /// The same URI after a restart. It keeps the password's comparisons, which are slow.
    var restarted: AppConnection {
        var fresh = AppConnection(text)
        fresh.login = login
        return fresh
    }

    var problem: CommandError? { if case .failure(let error) = uri { error } else { nil } }

    func retries(writes: Bool) -> Bool { (try? uri.get())?.options[writes ? "retryWrites" : "retryReads"] != false }

    /// Selects a server, and logs in unless it has done so since that server's start.
    ///
    /// - Throws: `invalidURI`, `noServer`, AuthenticationFailed (18).
    mutating func open(
        isWrite: Bool, from host: String, in cluster: Cluster, at now: Micros, generator: inout Generator
    ) throws(CommandError) -> NodeAddress {
        if let lastSearch, lastSearch.isWrite == isWrite, now < lastSearch.at + Self.searchInterval {
            throw lastSearch.error
        }
        let nodes: [NodeAddress]
        do {
            nodes = try servers(isWrite: isWrite, from: host, in: cluster)
        } catch {
            lastSearch = (error, now, isWrite)
            throw error
        }
        let node = nodes[Int(generator.below(UInt64(nodes.count)))]
        let process = cluster.process(serving: node)
        let key = Process(node: process.node, startedAt: process.startedAt)
        if !loggedIn.contains(key) {
            try login?.verify(on: node, in: cluster)
            loggedIn.insert(key)
        }
        return node
    }

    /// The suitable servers, of which there is at least one: routers, a set, or a single `mongod`.
    mutating func servers(isWrite: Bool, from host: String, in cluster: Cluster) throws(CommandError) -> [NodeAddress] {
        let uri = try uri.get()
        if let set { return [try select(in: set, isWrite: isWrite, from: host, in: cluster)] }
        let wanted = uri.options["replicaSet"]?.string
        var routers: [NodeAddress] = []
        var problem: CommandError?
        for seed in uri.hosts {
            let node: NodeAddress
            do {
                node = try cluster.node(at: seed, from: host)
            } catch {
                problem = problem ?? error
                continue
            }
            if let wanted, node.set.map({ cluster[$0].name }) != wanted {
                problem = .noServer("\(seed) is not a member of the replica set \"\(wanted)\" that the URI names.")
            } else if case .router = node {
                routers.append(node)
            } else if routers.isEmpty {
                guard let found = node.set, !uri.isDirect else { return [node] }
                set = found
                return [try select(in: found, isWrite: isWrite, from: host, in: cluster)]
            }
        }
        if routers.isEmpty, let problem { throw problem }
        return routers
    }

    private func select(
        in set: SetRef, isWrite: Bool, from host: String, in cluster: Cluster
    ) throws(CommandError) -> NodeAddress {
        let address: NodeAddress = if case .shard(let shard) = set { .primary(shard) } else { .config }
        guard let primary = cluster.primary(of: set, seenBy: .client) else {
            guard isWrite || readOptions["$readPreference"] == nil else { return address }
            throw .noServer("The replica set \(cluster[set].name) has no primary.")
        }
        _ = try cluster.node(at: cluster[set].members[primary].address, from: host, isMonitored: true)
        return address
    }
}

/// Errors of the driver and the application. They have no code in MongoDB, so theirs are negative.
extension CommandError {
    static let noServerCode: Int32 = -1
    static let missedCode: Int32 = -2

    static func noServer(_ message: String) -> CommandError {
        CommandError(code: noServerCode, codeName: "ServerSelectionTimeoutError", message: message)
    }

    static func missed(_ message: String) -> CommandError {
        CommandError(code: missedCode, codeName: "DocumentMissed", message: message)
    }

    fileprivate static func invalidURI(_ message: String) -> CommandError {
        CommandError(code: -3, codeName: "InvalidURI", message: message)
    }
}

extension NodeAddress {
    var set: SetRef? {
        switch self {
        case .primary(let shard), .member(let shard, _): .shard(shard)
        case .config, .configMember: .config
        case .router, .server, .nowhere: nil
        }
    }
}

extension Cluster {
    /// The node that answers a driver on a host.
    ///
    /// - Parameter isMonitored: Whether the driver uses it already. A stopping process takes no new clients.
    fileprivate func node(at seed: String, from host: String, isMonitored: Bool = false) throws(CommandError)
        -> NodeAddress
    {
        var name = seed
        if servers.isInUse {
            switch route(to: seed, from: host) {
            case .open(let process, _): name = process
            case .unknownHost, .insideDocker: throw .noServer("\(seed): Name or service not known.")
            default: throw .noServer("\(seed): Connection refused.")
            }
        }
        guard let node = address(of: name) else { throw .noServer("\(seed): Name or service not known.") }
        switch reachability(of: node) {
        case .down: throw .noServer("\(seed): Connection refused.")
        case .silent: throw .noServer("\(seed): timed out.")
        case .reachable: break
        }
        guard isMonitored || !isStopping(node) else { throw .noServer("\(seed): The server is shutting down.") }
        return node
    }

    private func isStopping(_ node: NodeAddress) -> Bool {
        servers.processes.contains { $0.state == .stopping && address(of: $0.name) == node }
    }

    /// The process to which a driver logs in for a node.
    fileprivate func process(serving node: NodeAddress) -> (node: NodeAddress, startedAt: Micros) {
        switch node {
        case .router(let router): return (node, routers[router].startedAt)
        case .server(let index): return (node, servers.processes[index].startedAt)
        case .member(let shard, let member): return (node, self[.shard(shard)].members[member].startedAt)
        case .primary(let shard):
            guard let member = primary(of: .shard(shard), seenBy: .client) else { return (node, 0) }
            return process(serving: .member(shard, member))
        case .config, .configMember, .nowhere: return (node, 0)
        }
    }
}
