import BSON
import QueryLanguage

extension Cluster {
    /// Runs a command on a manually started process. Each connection has its own login, each shard has its own users,
    /// and a member supports few commands until its set is initiated.
    mutating func beginOnProcess(_ given: CommandRequest) -> CommandOutcome {
        var request = given
        guard let index = server(at: request.node) else { return refuse(Self.connectionRefused) }
        // Every new connection begins with hello.
        if servers.processes[index].state == .stopping, request.definition?.isHello == true {
            return refuse(.quiescing)
        }
        request.client = connection(of: request.client, to: index)
        let login = clients.users(of: request.client)
        defer {
            // A driver that is connected to a set logs in to each member.
            if clients.users(of: request.client) != login {
                let users = clients.users(of: request.client)
                for other in processes(behind: request.node) {
                    clients[connection(of: given.client, to: other)].users = users
                }
            }
        }
        switch request.node {
        case .server(let index): return begin(request, onUninitiated: index)
        case .primary(let shard), .member(let shard, _):
            swap(&users, &shards[shard.slot].users)
            defer { swap(&users, &shards[shard.slot].users) }
            return start(request)
        default: return start(request)
        }
    }

    /// The ID of a client's connection to a process. A retried command already has one.
    func connection(of client: ClientID, to index: Int) -> ClientID {
        guard (0..<Self.clients).contains(client.number) else { return client }
        return ClientID((1 + client.number) * Self.clients + Int32(index))
    }

    /// Greater than the number of clients and of processes.
    private static let clients: Int32 = 10_000

    private static let connectionRefused = CommandError.hostUnreachable(
        "connect ECONNREFUSED: no process listens there. Connect to a running one with mongosh or db = connect(...).")

    private func refuse(_ error: CommandError) -> CommandOutcome {
        .reply(error.reply, latency: CommandCosts.roundTrip)
    }

    /// Runs a command on a process without a replica set: a standalone, or a member that is not initiated yet.
    private mutating func begin(_ request: CommandRequest, onUninitiated index: Int) -> CommandOutcome {
        let outer = exchange(&users, with: servers.processes[index].storage.map { self[$0].users } ?? UserDirectory())
        defer {
            let own = exchange(&users, with: outer)
            if let storage = servers.processes[index].storage { shards[storage.slot].users = own }
        }
        guard let definition = request.definition, !definition.traits.contains(.needsNoReplicaSet) else {
            return start(request)
        }
        do throws(CommandError) {
            try definition.check(request)
            try authorize(request)
            let isAboutSet = definition.traits.contains(.isAboutReplicaSet)
            guard servers.processes[index].line.replicaSet != nil else {
                if isAboutSet { throw .noReplication(for: definition.name) }
                return try begin(request, onStandalone: index)
            }
            if definition.name == "replSetInitiate" {
                return .reply(try initiate(server: index, request), latency: CommandCosts.initiate)
            }
            if isAboutSet {
                throw CommandError(.notYetInitialized, "no replset config has been received")
            }
            throw definition.isWrite
                ? .notWritablePrimary("not primary")
                : CommandError(.notPrimaryOrSecondary, "node is not in primary or recovering state")
        } catch {
            return refuse(error)
        }
    }

    /// Refuses a router's command if it needs a shard whose primary was restarted without `--shardsvr`, and
    /// every write to a user's database while there is no shard.
    func requireShardServers(for request: CommandRequest) throws(CommandError) {
        if request.isOnRouter, request.traits.contains(.changesDocuments), activeShards.isEmpty,
            !["admin", "config", "local"].contains(request.database)
        {
            throw Self.noShard(for: request.database)
        }
        guard request.isOnRouter, rules.requiresShardServers, let target = request.definition?.target else { return }
        let plain = activeShards.filter { self[$0].replicaSet.primary != nil && !isShardServer(.primary($0)) }
        guard !plain.isEmpty, let name = try? request.namespace() else { return }
        let needed = catalog.collections[name].map { shards(of: target, request, in: $0.table) } ?? owners(of: name)
        guard needed.contains(where: plain.contains) else { return }
        throw CommandError(
            .shardingStateNotInitialized,
            "Cannot accept sharding commands if sharding state has not been initialized with a shardIdentity document")
    }

    /// Whether a node has access control.
    package func requiresLogin(_ node: NodeAddress) -> Bool {
        guard servers.isInUse else { return topology.authorization }
        return server(at: node).map { servers.processes[$0].line.auth } ?? false
    }

    /// hello on a process without a replica set.
    func describe(_ process: ServerProcess, _ command: String, in reply: inout BSONDocument) {
        let isStandalone = process.line.replicaSet == nil
        reply.append(command == "hello" ? "isWritablePrimary" : "ismaster", .bool(isStandalone))
        guard !isStandalone else { return }
        reply.append("secondary", false)
        reply.append("info", "Does not have a valid replica set config")
        reply.append("isreplicaset", true)
    }
}
