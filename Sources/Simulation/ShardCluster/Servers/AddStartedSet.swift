import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// addShard of a manually started replica set, with the checks of the config servers' primary.
    mutating func addStartedSet(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try addShardArguments(request)
        let seeds = try ShardSeeds(arguments.subject(), named: arguments.string("name"))
        // If the router finds its config servers on localhost, so does the cluster find its shards.
        let router = server(at: request.node).map { servers.processes[$0] }
        if router?.line.configHosts.allSatisfy(HostNames.isLocal) != true,
            let local = seeds.hosts.first(where: HostNames.isLocal)
        {
            throw .invalidOptions(
                "Can't use localhost as a shard since all shards need to communicate. Either use all shards and "
                    + "configdbs in localhost or all in actual IPs. host: \(local) isLocalHost:1")
        }
        try requireConfigMajority()
        if let known = try knownShard(of: seeds) {
            return .reply(success(["shardAdded": .string(self[known].name)]), latency: CommandCosts.catalogRead)
        }
        guard let name = seeds.set else { throw standaloneError(seeds.hosts.first ?? "") }
        var state = AddShardRequest(replicaSet: name, shard: seeds.name ?? name, began: now)
        state.initiated = try initiatedSet(of: seeds)
        state.seeds = seeds
        let operation = operations.open(.addingShard(state))
        let wait = state.initiated == nil ? Self.setPollInterval : CommandCosts.addShard
        events.schedule(.replicaSetReady(operation), at: now + wait)
        return .waiting(operation)
    }

    /// How long the config servers search for a set's primary, and how often they poll.
    private static let selectionTime: Micros = .seconds(20)
    private static let setPollInterval: Micros = .milliseconds(500)

    /// Searches again for the primary of a set that is to be added.
    mutating func awaitSet(_ request: AddShardRequest, _ seeds: ShardSeeds, for operation: OperationID) {
        do throws(CommandError) {
            if let shard = try initiatedSet(of: seeds) {
                var found = request
                found.initiated = shard
                operations[operation] = .addingShard(found)
                events.schedule(.replicaSetReady(operation), at: now + CommandCosts.addShard)
            } else if now - request.began < Self.selectionTime {
                events.schedule(.replicaSetReady(operation), at: now + Self.setPollInterval)
            } else {
                throw Self.noMember(.primary, in: request.replicaSet)
            }
        } catch {
            answer(operation, error.reply, latency: CommandCosts.roundTrip)
        }
    }

    /// The set that is to become a shard; nil while the config servers find no primary of it.
    private func initiatedSet(of seeds: ShardSeeds) throws(CommandError) -> ShardID? {
        guard let set = setFound(seeds.set ?? "", by: seeds.hosts) else { return nil }
        guard case .shard(let shard) = set else {
            throw .operationFailed("Cannot add \(seeds.text) as a shard since it is a config server")
        }
        try requireMembership(seeds.hosts, in: shard, seeds.text)
        try requireShardServer(shard)
        guard seeds.name ?? seeds.set != "config" else {
            throw .badValue("Use of shard replica set with name 'config' is not allowed")
        }
        try requireMajorityDefault(ofNewShard: shard, seeds.text)
        try requireNewDatabases(of: shard, named: seeds.text)
        return shard
    }

    /// The process that the config servers find at a seed's address.
    private func process(atSeed host: String) -> ServerProcess? {
        let config = server(at: .config).map { servers.processes[$0].host }
        return servers.process(at: host, from: config)
    }

    private func standaloneError(_ host: String) -> CommandError {
        guard let found = process(atSeed: host), found.isListening else {
            return .unreachableShard(host)
        }
        if found.line.program == .mongos { return .illegalOperation("cannot add a mongos as a shard") }
        guard let set = found.line.replicaSet else {
            return .operationFailed("Cannot add \(host) as a shard since it was not started with --shardsvr")
        }
        return .hostOfSet(set)
    }

    /// The set with this name that a seed belongs to, if the config servers can reach its primary.
    private func setFound(_ name: String, by hosts: [String]) -> SetRef? {
        guard let config = server(at: .config) else { return nil }
        for host in hosts {
            guard let found = process(atSeed: host),
                case .member(let set, _) = found.place, self[set].name == name,
                isOpen(host, to: config), let primary = self[set].primary,
                isOpen(self[set, primary].address, to: config)
            else { continue }
            return set
        }
        return nil
    }

    /// Whether the config servers can connect to a host.
    private func isOpen(_ host: String, to index: Int) -> Bool {
        switch refusal(of: host, by: index) {
        case nil, .otherKey?, .noKey?: true
        default: false
        }
    }

    private func requireMembership(_ hosts: [String], in shard: ShardID, _ text: String) throws(CommandError) {
        let set = self[shard].replicaSet
        for host in hosts where !set.members.contains(where: { $0.isConfigured && $0.address == host }) {
            let found = set.members.filter(\.isConfigured).map { BSONValue.string($0.address) }
            throw .operationFailed(
                "in seed list \(text), host \(host) does not belong to replica set \(set.name); found "
                    + BSONValue.document(["hosts": .array(found), "setName": .string(set.name)]).serverText)
        }
    }

    private func requireShardServer(_ shard: ShardID) throws(CommandError) {
        guard let config = server(at: .config), let primary = server(at: .primary(shard)) else { return }
        let own = servers.processes[primary]
        guard own.line.role == .shard else {
            throw .location(50876, "Cannot run addShard on a node started without --shardsvr")
        }
        switch keyRefusal(of: own, by: servers.processes[config]) {
        case nil: return
        case .otherKey?: throw .authenticationFailed(PeerRefusal.otherKey.message)
        default: throw .unauthorized("Command _addShard requires authentication")
        }
    }

    /// Turns a manually started replica set into a shard.
    mutating func attach(_ shard: ShardID, as name: String) -> ShardID {
        joinCount += 1
        shards[shard.slot].state = .active
        shards[shard.slot].name = name
        shards[shard.slot].joinedAt = now
        shards[shard.slot].order = joinCount
        adoptDatabases(of: shard)
        return shard
    }
}
