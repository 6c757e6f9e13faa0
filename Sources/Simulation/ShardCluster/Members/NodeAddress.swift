import QueryLanguage

/// The node to which a command is sent.
package enum NodeAddress: Sendable, Hashable {
    /// A mongos, by its number from 0.
    case router(Int)
    /// The primary of a shard's replica set.
    case primary(ShardID)
    /// One member of a shard's replica set, by its number from 0.
    case member(ShardID, Int)
    /// The primary of the config servers.
    case config
    /// One config server, by its number from 0.
    case configMember(Int)
    /// A manually started process that is in no set yet, by its number from 0.
    case server(Int)
    /// A host and port without a listening process.
    case nowhere
}

extension Cluster {
    /// Resolves a host with or without its port, a shard (its primary), "config" (the config servers' primary), or a router
    /// by "mongos" or "router-1".
    package func address(of text: String) -> NodeAddress? {
        if text.utf8.contains(UInt8(ascii: "/")) { return replicaSetAddress(of: text) }
        if servers.isInUse { return serverAddress(of: text) }
        if text == "config" { return .config }
        if text == "mongos" || isLocal(text) { return topology.sharded ? .router(0) : nil }
        if let shard = shardID(named: text) { return .primary(shard) }
        if let router = routers.firstIndex(where: { names(text, $0.host) }) { return .router(router) }
        for shard in activeShards {
            if let member = self[shard].replicaSet.members.firstIndex(where: { names(text, $0.host) }) {
                return .member(shard, member)
            }
        }
        return configServers.members.firstIndex { names(text, $0.host) }.map { .configMember($0) }
    }

    /// "set/host:port": the primary of the set that has this member, even if that member is down.
    private func replicaSetAddress(of text: String) -> NodeAddress? {
        func isNamed(_ set: ReplicaSet) -> Bool { set.members.contains { text == "\(set.name)/\($0.host)" } }
        if let shard = shards.last(where: { isNamed($0.replicaSet) }) { return .primary(shard.id) }
        if isNamed(configServers) { return .config }
        // A connection outlasts a change of the member's name.
        guard case .member(let set, _)? = serverNode(named: String(text.drop { $0 != "/" }.dropFirst())),
            text.hasPrefix(self[set].name + "/")
        else { return nil }
        if case .shard(let shard) = set { return .primary(shard) }
        return .config
    }

    /// Whether an address is one of this cluster's nodes.
    func isReachable(_ node: NodeAddress) -> Bool {
        switch node {
        case .router(let index): return topology.sharded && routers.indices.contains(index)
        case .config: return topology.sharded
        case .configMember(let index): return topology.sharded && configServers.members.indices.contains(index)
        case .server: return true
        case .nowhere: return false
        case .primary(let shard): return shards.indices.contains(shard.slot)
        case .member(let shard, let index):
            return shards.indices.contains(shard.slot) && self[shard].replicaSet.members.indices.contains(index)
        }
    }

    /// Throws if the client's driver could not connect. A set without a primary accepts connections; a command that
    /// needs a primary waits for one.
    ///
    /// - Throws: HostUnreachable (6), NetworkTimeout (89).
    func requireConnection(to node: NodeAddress) throws(CommandError) {
        guard isReachable(node) else { throw .hostUnreachable("no node of this cluster is listening at that address") }
        guard !network.hasNoFaults, let process = process(at: node), !reaches(.client, process) else { return }
        let host = host(of: node)
        guard isRunning(process) || !network.isOpen(from: .client, to: process) else {
            throw .hostUnreachable(
                "Error connecting to \(host) :: caused by :: onInvoke :: caused by :: Connection refused")
        }
        throw CommandError(
            .networkTimeout,
            "Couldn't connect to server \(host), connection attempt failed: NetworkTimeout: Error connecting to "
                + "\(host) :: caused by :: Socket operation timed out")
    }

    /// The state of a node as seen from a client's socket.
    package func reachability(of node: NodeAddress) -> Reachability {
        guard isReachable(node) else { return .down }
        guard let process = process(at: node) else { return .reachable }
        if !isRunning(process) { return network.isOpen(from: .client, to: process) ? .down : .silent }
        return network.hasNoFaults || reaches(.client, process) ? .reachable : .silent
    }

    /// The process at an address. For a set, this is the primary that the client can reach.
    private func process(at node: NodeAddress) -> NodeID? {
        switch node {
        case .router(let router): .router(router)
        case .member(let shard, let member): .member(.shard(shard), member)
        case .configMember(let member): .member(.config, member)
        case .primary(let shard): primary(of: .shard(shard), seenBy: .client).map { .member(.shard(shard), $0) }
        case .config: primary(of: .config, seenBy: .client).map { .member(.config, $0) }
        case .server, .nowhere: nil
        }
    }

    /// Routers and primaries accept writes.
    func isWritable(_ node: NodeAddress) -> Bool {
        switch node {
        case .router, .primary, .config, .server, .nowhere: return true
        case .member(let shard, let index): return takesWrites(index, on: shard)
        case .configMember(let index): return configServers.members[index].isWritablePrimary
        }
    }

    /// Whether `text` is the host's full name or its first label, with or without the port.
    private func names(_ text: String, _ host: String) -> Bool {
        if host == text || host.hasPrefix(text + ":") || host.hasPrefix(text + ".") { return true }
        guard let colon = text.lastIndex(of: ":") else { return false }
        return host.hasSuffix(text[colon...]) && host.hasPrefix(text[..<colon] + ".")
    }

    /// Whether `text` is localhost, where manuals run a router, with or without the router's port.
    private func isLocal(_ text: String) -> Bool {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        return ["localhost", "127.0.0.1"].contains(parts[0])
            && (parts.count == 1 || parts[1...] == ["\(HostNames.routerPort)"])
    }
}
