import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// replSetInitiate on a process without a replica set. It becomes a secondary, which starts an election after the
    /// election timeout, or at once if it is the only member; the others do an initial sync from it.
    mutating func initiate(server index: Int, _ request: CommandRequest) throws(CommandError) -> BSONDocument {
        let own = servers.processes[index]
        guard let name = own.line.replicaSet else { throw .noReplication(for: request.name) }
        var document = request.target.document ?? [:]
        let isDefault = document.isEmpty
        if isDefault { document = defaultConfiguration(of: own, name) }
        let isConfig = document["configsvr"]?.truthy ?? (own.line.role == .config)
        if document["version"] == nil { document.append("version", 1) }
        let configuration = try read(document, on: own.host)
        try refuseIgnoredOptions(of: document, action: "initiate")
        guard configuration.name == name else {
            throw .invalidReplicaSetConfig(
                "Rejecting initiate with a set name that differs from command line set name, initiate set name: "
                    + "\(configuration.name), command line set name: \(name)")
        }
        guard configuration.version == 1 else {
            throw .invalidReplicaSetConfig(
                "Configuration used to initiate a replica set must  have version 1, but found \(configuration.version)")
        }
        if isConfig { try requireConfigServers(configuration) }
        try requireRole(own.line.role, isConfig: isConfig)
        guard let initiator = configuration.entries.firstIndex(where: { isOwn($0, of: index) }) else {
            throw .invalidReplicaSetConfig(
                "No host described in new configuration with {version: \(configuration.version), term: 0} for replica "
                    + "set \(name) maps to this node")
        }
        let settings = configuration.entries[initiator].settings
        guard !settings.arbiterOnly, settings.priority > 0 else {
            throw .invalidReplicaSetConfig(
                "This node, \(own.name), with _id MemberId(\(configuration.entries[initiator].id)) is not electable "
                    + "under the new configuration with {version: \(configuration.version), term: 0} for replica set "
                    + name)
        }
        try requireReachableEmptyMembers(for: configuration, by: index)
        let oplogBytes = try own.line.oplogBytes()
        if isConfig, let storage = own.storage, !self[storage].collections.isEmpty || !users.users.isEmpty {
            throw .commandNotSupported(
                "The sandbox cannot make a config server of a standalone's data. Use an empty data directory.")
        }
        try begin(configuration, by: index, as: initiator, isConfig: isConfig, oplogBytes: oplogBytes)
        var reply: BSONDocument =
            isDefault
            ? [
                "info2": "no configuration specified. Using a default configuration for the set",
                "me": .string(defaultAddress(of: own)), "ok": 1,
            ] : ["ok": 1]
        if isConfig { reply.append("lastCommittedOpTime", .timestamp(clock.latest)) }
        return reply
    }

    private func isOwn(_ entry: ConfigurationDocument.Entry, of index: Int) -> Bool {
        leads(entry.address, from: index, to: index)
    }

    /// Parses a first configuration, and reports every failed check as InvalidReplicaSetConfig.
    private func read(_ document: BSONDocument, on host: String) throws(CommandError) -> ConfigurationDocument {
        do throws(CommandError) {
            return try ConfigurationDocument(document, on: host, among: servers)
        } catch {
            throw .invalidReplicaSetConfig(error.message)
        }
    }

    private func requireConfigServers(_ configuration: ConfigurationDocument) throws(CommandError) {
        for settings in configuration.entries.map(\.settings) {
            if settings.arbiterOnly {
                throw .invalidReplicaSetConfig(
                    "Arbiters are not allowed in replica set configurations being used for config servers")
            }
            if !settings.buildIndexes {
                throw .invalidReplicaSetConfig(
                    "Members in replica set configurations being used for config servers must build indexes")
            }
            if settings.secondaryDelaySecs != 0 {
                throw .invalidReplicaSetConfig(
                    "Members in replica set configurations being used for config servers cannot have a non-zero "
                        + "secondaryDelaySecs")
            }
        }
    }

    private func defaultConfiguration(of own: ServerProcess, _ name: String) -> BSONDocument {
        var document: BSONDocument = ["_id": .string(name), "version": 1]
        if own.line.role == .config { document.append("configsvr", true) }
        document.append("members", [["_id": 0, "host": .string(defaultAddress(of: own))]])
        return document
    }

    /// The first name in `bindIp` that other hosts can use, or else the first of all; for all interfaces, the host's name.
    private func defaultAddress(of own: ServerProcess) -> String {
        guard !own.line.bindsAll else { return hostAddress(of: own) }
        let external = own.line.binds.filter { !servers.isLoopback($0, on: own.host) }
        let name = external.first { servers.host(named: servers.resolved($0, on: own.host)) == own.host }
        if name == nil, servers.listens(own, onLoopback: false) { return hostAddress(of: own) }
        return "\(name ?? own.line.binds.first ?? ServerRegistry.localhost):\(own.line.port)"
    }

    private func hostAddress(of own: ServerProcess) -> String {
        guard let hostname = servers.container(own.host)?.hostname,
            servers.host(named: hostname) == own.host
        else { return own.name }
        return "\(hostname.lowercased()):\(own.line.port)"
    }

    private func requireRole(_ role: ServerCommandLine.Role, isConfig: Bool) throws(CommandError) {
        if role == .config, !isConfig {
            throw .invalidReplicaSetConfig(
                "Nodes started with the --configsvr flag must have configsvr:true in their config")
        }
        if role != .config, isConfig {
            throw .invalidReplicaSetConfig(
                "Nodes being used for config servers must be started with the --configsvr flag")
        }
        guard isConfig, !configServers.members.isEmpty,
            !configServers.hasLostData || !servers.members(of: .config).isEmpty
        else { return }
        throw .commandNotSupported(
            "This sandbox has one set of config servers, \(configServers.name), which already exists. Add members "
                + "with rs.add, or undo.")
    }

    /// All members of a new set must be reachable, and in no other set.
    private func requireReachableEmptyMembers(for configuration: ConfigurationDocument, by index: Int)
        throws(CommandError)
    {
        let found = configuration.entries.compactMap { servers.index(at: $0.host) }
        guard Set(found).count == found.count else {
            throw .invalidReplicaSetConfig("Several hosts in the new configuration map to the same node")
        }
        var failures: [String] = []
        for entry in configuration.entries where !isOwn(entry, of: index) {
            if let refusal = refusal(of: entry.address, by: index) {
                failures.append("\(entry.address) failed with \(refusal.message)")
                continue
            }
            guard let other = servers.process(at: entry.host) else { continue }
            guard other.line.program == .mongod else {
                failures.append("\(entry.address) failed with no such command: 'replSetHeartbeat'")
                continue
            }
            guard let name = other.line.replicaSet else {
                failures.append("\(entry.address) failed with not running with --replSet")
                continue
            }
            guard name == configuration.name else {
                throw .newReplicaSetConfigurationIncompatible("Our set name did not match that of \(entry.address)")
            }
            if case .member(let set, _) = other.place {
                throw .newReplicaSetConfigurationIncompatible(
                    "Our config version of \(configuration.version) is no larger than the version on \(entry.address), "
                        + "which is \(self[set].configVersion)")
            }
        }
        guard failures.isEmpty else {
            throw CommandError(
                .nodeNotFound,
                "replSetInitiate quorum check failed because not all proposed set members responded "
                    + "affirmatively: " + failures.joined(separator: ", "))
        }
    }

    /// The set starts with the data and users that its initiator has stored as a standalone.
    private mutating func begin(
        _ configuration: ConfigurationDocument, by index: Int, as initiator: Int, isConfig: Bool, oplogBytes: Int64?
    ) throws(CommandError) {
        guard shards.count < ServerRegistry.setLimit else { throw .tooManySets }
        if isConfig, configServers.hasLostData { try discardLostCluster() }
        let first = OpTime(timestamp: clock.tick(at: now), term: 0)
        let replicaSet = ReplicaSet(
            initiated: configuration, by: initiator, tier: topology.tier,
            id: configuration.replicaSetID ?? clock.objectID(at: now), at: now, first: first)
        let set: SetRef
        if isConfig {
            // Pending events of earlier config servers must not reach the new ones.
            let round = round(of: .config)
            configServers = replicaSet
            configServers.disturbance.round = round
            set = .config
        } else {
            let storage = servers.processes[index].storage.take()
            let id = storage ?? ShardID(shards.count)
            var shard = Shard(id: id, name: configuration.name, replicaSet: replicaSet, joinedAt: now, order: 0)
            shard.state = .unattached
            shard.acting = initiator
            if let oplogBytes { shard.oplog.resize(to: oplogBytes) }
            if storage == nil {
                shards.append(shard)
            } else {
                shard.collections = self[id].collections
                shard.users = self[id].users
                shards[id.slot] = shard
            }
            set = .shard(id)
        }
        addToTimeline(.initiated, set, initiator)
        for member in self[set].members.indices { attachProcess(to: member, in: set) }
        disturb(set)
        for member in self[set].members.indices {
            guard case .startingUp = self[set, member].role else { continue }
            schedule(.initialSyncEnds(set, UInt8(member)), after: Self.emptySync)
        }
    }

    /// The duration of an initial sync without data.
    private static let emptySync: Micros = .seconds(2)
}

extension CommandError {
    static let tooManySets: CommandError = .badValue(
        "A sandbox can have at most \(ServerRegistry.setLimit) replica sets and standalones.")
}
