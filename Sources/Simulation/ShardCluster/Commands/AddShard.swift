import BSON
import QueryLanguage
import SimKernel

/// An addShard in progress.
package struct AddShardRequest: Sendable {
    let replicaSet: String
    let shard: String
    let began: Micros
    /// The replica set, if it was initiated manually; nil until the config servers have found its primary.
    var initiated: ShardID?
    /// The seed list, given only for a manually initiated set.
    var seeds: ShardSeeds?
}

extension Cluster {
    /// `{addShard: "name"}` starts a new replica set and waits for it; `{addShard: "set/host:port"}` adds a running
    /// one.
    mutating func addShard(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        if servers.isInUse { return try addStartedSet(request) }
        let arguments = try addShardArguments(request)
        let set = try arguments.subject()
        if set.contains("/") || set.contains(":") || isNode(set) { return try addRunningSet(set, arguments) }
        guard Self.isSetName(set) else { throw .badValue("Invalid replica set name: '\(set)'") }
        let name = try arguments.string("name") ?? set
        guard Self.isSetName(name) else { throw .badValue("shard name cannot be empty or contain '/', ':' or spaces") }
        if let existing = activeShards.first(where: { self[$0].name == name || self[$0].replicaSet.name == set }) {
            return try answerKnownShard(existing, set: set, name: name)
        }
        guard !joining(name, set) else {
            throw .conflictingOperationInProgress("addShard of \(name) is already in progress")
        }
        guard activeShards.count < Topology.shardLimit else {
            throw .illegalOperation("this cluster has \(Topology.shardLimit) shards, which is the sandbox's limit")
        }
        let operation = operations.open(.addingShard(AddShardRequest(replicaSet: set, shard: name, began: now)))
        events.schedule(.replicaSetReady(operation), at: now + CommandCosts.replicaSetStart + CommandCosts.addShard)
        return .waiting(operation)
    }

    func addShardArguments(_ request: CommandRequest) throws(CommandError) -> CommandArguments {
        if request.document.contains("maxSize") { throw .invalidOptions("addShard no longer supports maxSize field") }
        return try CommandArguments(request, fields: ["name", "maxSize"])
    }

    /// Runs once the set has a primary: the config servers add it as a shard.
    mutating func finishAddShard(_ operation: OperationID) {
        guard case .addingShard(let request) = operations[operation] else { return }
        if let seeds = request.seeds, request.initiated == nil { return awaitSet(request, seeds, for: operation) }
        let id =
            request.initiated.map { attach($0, as: request.shard) }
            ?? join(makeReplicaSet(named: request.replicaSet), as: request.shard, at: now)
        logConfigChange(
            "addShard", "",
            details: ["name": .string(request.shard), "host": .string(self[id].replicaSet.connectionString)])
        answer(operation, success(["shardAdded": .string(request.shard)]), latency: CommandCosts.roundTrip)
    }

    /// Adds a running replica set, which is either a shard already or a removed shard.
    private mutating func addRunningSet(
        _ text: String, _ arguments: CommandArguments
    ) throws(CommandError) -> CommandOutcome {
        let seeds = try ShardSeeds(resolvingPort(of: text), named: arguments.string("name"))
        if let known = try knownShard(of: seeds) {
            return .reply(success(["shardAdded": .string(self[known].name)]), latency: CommandCosts.catalogRead)
        }
        guard let set = seeds.set else { throw hostError(seeds.hosts[0]) }
        let known = shards.first { $0.replicaSet.name == set }?.replicaSet.members.map(\.host) ?? []
        guard seeds.hosts.allSatisfy(known.contains) else { throw Self.noMember(.primary, in: set) }
        let name = seeds.name ?? set
        guard !joining(name, set) else {
            throw .conflictingOperationInProgress("addShard of \(name) is already in progress")
        }
        let operation = operations.open(.addingShard(AddShardRequest(replicaSet: set, shard: name, began: now)))
        events.schedule(.replicaSetReady(operation), at: now + CommandCosts.addShard)
        return .waiting(operation)
    }

    private func hostError(_ host: String) -> CommandError {
        if routers.contains(where: { $0.host == host }) { return .illegalOperation("cannot add a mongos as a shard") }
        let isConfig = configServers.members.contains { $0.host == host }
        return isConfig ? .hostOfSet(configServers.name) : .unreachableShard(host)
    }

    /// Whether a name without a port refers to a node rather than a replica set.
    private func isNode(_ text: String) -> Bool {
        switch address(of: text) {
        case nil, .primary, .config: false
        default: true
        }
    }

    /// Expands a host name without a port to the node's `host:port`; returns any other text unchanged.
    private func resolvingPort(of text: String) -> String {
        text.contains("/") || text.contains(":") ? text : address(of: text).map(host(of:)) ?? text
    }

    /// Adding the same shard again succeeds; another set under a name in use is refused.
    private func answerKnownShard(_ shard: ShardID, set: String, name: String) throws(CommandError) -> CommandOutcome {
        guard self[shard].replicaSet.name == set else {
            throw .illegalOperation("A shard named \(name) already exists")
        }
        guard self[shard].name == name else {
            throw .illegalOperation("A shard already exists containing the replica set '\(set)'")
        }
        return .reply(success(["shardAdded": .string(name)]), latency: CommandCosts.catalogRead)
    }

    private func joining(_ name: String, _ set: String) -> Bool {
        operations.all.contains { state in
            guard case .addingShard(let request) = state else { return false }
            return request.shard == name || request.replicaSet == set
        }
    }

    private static func isSetName(_ name: String) -> Bool {
        let forbidden = Array("/:, \"$\0".utf8)
        return !name.isEmpty && name.utf8.count <= 64 && name != "config"
            && !name.utf8.contains(where: forbidden.contains)
    }
}
