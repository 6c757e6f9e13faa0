import BSON
import QueryLanguage
import SimKernel

/// A mongod without `--replSet`. Its data is in a hidden set of one member, which has no name and is never disturbed.
extension Cluster {
    package func isStandalone(at text: String) -> Bool {
        servers.isInUse && address(of: text).map(isStandalone) == true
    }

    func isStandalone(_ node: NodeAddress) -> Bool {
        guard case .server(let index) = node else { return false }
        return servers.processes[index].line.replicaSet == nil
    }

    /// Runs a command that needs data. The caller has authorized it.
    mutating func begin(_ given: CommandRequest, onStandalone index: Int) throws(CommandError) -> CommandOutcome {
        var request = given
        try request.refuseReplicationFeatures()
        guard let storage = servers.processes[index].storage else { throw .tooManySets }
        request.node = .member(storage, 0)
        return start(request)
    }

    /// Runs when a process starts. Only the data and the users outlast a restart, and the cluster time does not advance.
    mutating func openStorage(of index: Int) {
        if let storage = servers.processes[index].storage {
            processes.forget(self[storage, 0].host)
            logs.processEnded(at: self[storage, 0].host)
            shards[storage.slot].replicaSet = hiddenSet(of: index, at: self[storage].history.tip)
        } else if isStandalone(.server(index)), shards.count < ServerRegistry.setLimit {
            let set = hiddenSet(of: index, at: OpTime(timestamp: clock.latest, term: 1))
            var shard = Shard(
                id: ShardID(shards.count), name: set.members[0].host, replicaSet: set, joinedAt: now, order: 0)
            shard.state = .unattached
            shard.oplog.resize(to: 1 << 20)
            shards.append(shard)
            servers.processes[index].storage = shard.id
        }
    }

    private func hiddenSet(of index: Int, at point: OpTime) -> ReplicaSet {
        var set = ReplicaSet(
            name: "", tier: topology.tier, memberCount: 1, port: 0, id: configServers.id, at: now, first: point)
        set.rename(0, to: servers.processes[index].name)
        return set
    }

    /// The data directory is removed, or overwritten by an initial sync.
    mutating func discardStorage(of index: Int) {
        if let storage = servers.processes[index].storage.take() { discard(storage) }
    }

    /// A standalone gossips no cluster time.
    func withoutClusterTime(_ outcome: CommandOutcome) -> CommandOutcome {
        guard case .reply(var reply, let latency) = outcome else { return outcome }
        reply["$clusterTime"] = nil
        reply["operationTime"] = nil
        return .reply(reply, latency: latency)
    }
}

extension Shard {
    var isStandalone: Bool { replicaSet.name.isEmpty }
}

extension CommandRequest {
    /// - Throws: a standalone's error for what needs a replica set.
    fileprivate func refuseReplicationFeatures() throws(CommandError) {
        if document["txnNumber"] != nil {
            throw .illegalOperation("Transaction numbers are only allowed on a replica set member or mongos")
        }
        if document["pipeline"]?.array?.first?.document?.firstKey == "$changeStream" { throw .changeStreamWithoutSet }
        if name == "getDefaultRWConcern" || name == "setDefaultRWConcern" {
            throw .location(51_300, "'\(name)' is not supported on standalone nodes.")
        }
        if name == "createIndexes", document["commitQuorum"] != nil {
            throw .badValue("Standalones can't specify commitQuorum")
        }
        if database == "local", name != "listCollections", name != "dbStats" {
            throw .commandNotSupported("A standalone has no oplog, and the sandbox keeps nothing else in local.")
        }
        var request = self
        try request.readConcerns()
        try Self.refuseOnStandalone(request.writeConcern)
        try Self.refuseOnStandalone(request.readConcern)
    }

    private static func refuseOnStandalone(_ concern: WriteConcern) throws(CommandError) {
        switch concern.acknowledgement {
        case .nodes(2...)?, .tags?: throw .badValue("cannot use 'w' > 1 when a host is not replicated")
        case .mode(let mode)?:
            throw .badValue(
                "cannot use non-majority 'w' mode \"\(mode)\" when a host is not a member of a replica set")
        case .nodes?, .majority?, nil: break
        }
    }

    private static func refuseOnStandalone(_ concern: ReadConcern) throws(CommandError) {
        if concern.level == .linearizable || concern.level == .snapshot {
            let what = concern.level == .snapshot ? "readConcern: snapshot" : "read concern"
            throw CommandError(
                code: 123, codeName: "NotAReplicaSet", message: "node needs to be a replica set member to use \(what)")
        }
        if concern.afterClusterTime != nil {
            throw .illegalOperation("Cannot specify afterClusterTime readConcern without replication enabled")
        }
    }
}

extension CommandError {
    static let changeStreamWithoutSet: CommandError = .location(
        40_573, "The $changeStream stage is only supported on replica sets")

    /// A standalone's reply to a command about replica sets.
    static func noReplication(for command: String) -> CommandError {
        switch command {
        case "replSetInitiate":
            CommandError(.noReplicationEnabled, "This node was not started with replication enabled.")
        case "replSetResizeOplog": .namespaceNotFound("oplog does not exist")
        default: CommandError(.noReplicationEnabled, "not running with --replSet")
        }
    }
}
