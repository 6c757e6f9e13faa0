import QueryLanguage

/// Operations that a server rejects because an arbiter votes but stores no data.
extension Cluster {
    /// Checks the arbiters of a new configuration on the member that receives it.
    ///
    /// - Throws: NewReplicaSetConfigurationIncompatible (103).
    func checkArbiters(
        _ new: [MemberSettings], over old: [MemberSettings], at node: NodeAddress, in set: SetRef, force: Bool
    ) throws(CommandError) {
        guard case .shard(let shard) = set else { return }
        let line = server(at: node).map { servers.processes[$0].line }
        try requireDefaultWriteConcern(new, over: old, of: shard, isShardServer: isShardServer(node))
        if new.arbiterCount > 1, line?.allowsMultipleArbiters != true {
            throw .newReplicaSetConfigurationIncompatible(
                "Multiple arbiters are not allowed unless all nodes were started with with --setParameter "
                    + "'allowMultipleArbiters=true'")
        }
        // The arbiter could elect the secondary before it has the writes that the primary has committed alone.
        if !force, new.count == 3, new.arbiterCount == 1, new.count(where: { $0.priority > 0 }) == 2,
            old.dataVoterCount == 1
        {
            throw .newReplicaSetConfigurationIncompatible(
                "Rejecting reconfig where the new config has a PSA topology and the secondary is electable, but the "
                    + "old config contains only one writable node. Refer to "
                    + "https://docs.mongodb.com/manual/reference/method/rs.reconfigForPSASet/ for next steps on "
                    + "reconfiguring a PSA set.")
        }
    }

    /// A reconfiguration must not change the write concern that clients get by default.
    private func requireDefaultWriteConcern(
        _ new: [MemberSettings], over old: [MemberSettings], of shard: ShardID, isShardServer: Bool
    ) throws(CommandError) {
        // During a command of an independent set, the catalog is that set's own.
        guard new.defaultsToMajority != old.defaultsToMajority, catalog.settings.concerns?.write == nil else { return }
        let isShard = topology.sharded && self[shard].state != .unattached
        guard isShard ? old.defaultsToMajority : !isShardServer else { return }
        throw .newReplicaSetConfigurationIncompatible(
            "Reconfig attempted to install a config that would change the implicit default write concern"
                + (isShard ? " on the shard to {w: 1}" : "")
                + ". Use the setDefaultRWConcern command to set a cluster-wide write concern"
                + (isShard ? " on the cluster" : "") + " and try the reconfig again.")
    }

    /// - Throws: OperationFailed (96) if a new shard's implicit default write concern is `w: 1` and no cluster-wide
    ///   default is set.
    func requireMajorityDefault(ofNewShard shard: ShardID, _ seeds: String) throws(CommandError) {
        guard self[shard].replicaSet.defaultAcknowledgement != .majority,
            catalog.settings.concerns?.write == nil
        else { return }
        throw .operationFailed(
            "Cannot add \(seeds) as a shard since the implicit default write concern on this shard is set to {w : 1}, "
                + "because number of arbiters in the shard's configuration caused the number of writable voting "
                + "members not to be strictly more than the voting majority. Change the shard configuration or set the "
                + "cluster-wide write concern using the setDefaultRWConcern command and try again.")
    }

    /// The error of a two-phase commit among these shards, if one of them has an arbiter.
    func arbiterError(preparingOn shards: [ShardID]) -> CommandError? {
        func hasArbiter(_ shard: ShardID) -> Bool {
            self[shard].replicaSet.members.contains { $0.isConfigured && $0.isArbiter }
        }
        guard let shard = shards.first(where: hasArbiter) else { return nil }
        return CommandError(
            .readConcernMajorityNotEnabled, "'prepareTransaction' is not supported for replica sets with arbiters"
        ).inside("from shard \(self[shard].name)").inside("Transaction was aborted")
    }
}

extension [MemberSettings] {
    fileprivate var arbiterCount: Int { count(where: \.arbiterOnly) }

    fileprivate var dataVoterCount: Int { count { $0.votes > 0 && !$0.arbiterOnly } }

    /// As `ReplicaSet.defaultAcknowledgement`, for a configuration that is not installed yet.
    fileprivate var defaultsToMajority: Bool {
        arbiterCount == 0 || dataVoterCount > (dataVoterCount + arbiterCount) / 2 + 1
    }
}
