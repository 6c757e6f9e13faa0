extension Cluster {
    /// The node given by "host:port", by a host (port 27017, or its only process), or by a shard's name.
    func serverAddress(of text: String) -> NodeAddress? {
        let named = text.contains(":") ? text : "\(text):\(HostNames.routerPort)"
        if let index = servers.index(of: named) ?? servers.index(of: text) { return node(ofServer: index) }
        if text == "config", !configServers.members.isEmpty { return .config }
        if text == "mongos" { return defaultNode }
        if let shard = shardID(named: text) { return .primary(shard) }
        return servers.host(named: HostNames.host(of: text)) != nil ? .nowhere : nil
    }

    /// The address of a process as part of the cluster.
    private func node(ofServer index: Int) -> NodeAddress {
        let process = servers.processes[index]
        guard process.isListening else { return .nowhere }
        switch process.place {
        case .member(.shard(let shard), let member): return .member(shard, member)
        case .member(.config, let member): return .configMember(member)
        case .router(let router): return .router(router)
        case nil: return .server(index)
        }
    }

    /// The process at an address; nil if none was started there.
    func server(at node: NodeAddress) -> Int? {
        switch node {
        case .server(let index): return index
        case .router(let router): return place(.router(router))
        case .member(let shard, let member):
            return place(.member(.shard(shard), member)) ?? servers.processes.firstIndex { $0.storage == shard }
        case .primary(let shard): return server(for: .shard(shard))
        case .configMember(let member): return place(.member(.config, member))
        case .config: return server(for: .config)
        case .nowhere: return nil
        }
    }

    /// The primary of a set. During an election, a driver stays connected through any other member.
    private func server(for set: SetRef) -> Int? {
        if let primary = self[set].primary { return place(.member(set, primary)) }
        return servers.members(of: set).first { servers.processes[$0].isListening }
    }

    /// The processes that a connection to an address may use over time.
    func processes(behind node: NodeAddress) -> [Int] {
        switch node {
        case .primary(let shard): servers.members(of: .shard(shard))
        case .config: servers.members(of: .config)
        default: server(at: node).map { [$0] } ?? []
        }
    }

    func place(_ place: ServerProcess.Place) -> Int? {
        servers.processes.firstIndex { $0.place == place }
    }
}
