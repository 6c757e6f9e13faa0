import SimKernel

/// Immediate replication, for steps whose modelled duration already includes waiting for a majority: migrations and
/// changes of sharded collections.
extension Cluster {
    /// Copies all entries to the members that the primary can reach, and returns whether they form a majority.
    ///
    /// It is not enough that the newest entry is committed: the caller also needs a majority for its next write.
    @discardableResult
    mutating func replicateNow(on shard: ShardID) -> Bool {
        guard self[shard].replicaSet.isDisturbed else { return true }
        guard let primary = self[shard].replicaSet.primary, primary == self[shard].acting else { return false }
        let tip = self[shard].history.tip
        let members = self[shard].replicaSet.members
        var reached = members[primary].votes > 0 ? 1 : 0
        shards[shard.slot].replicaSet.members[primary].durable = tip
        for index in members.indices where index != primary && canFollow(index, primary, on: shard) {
            if members[index].votes > 0 { reached += 1 }
            shards[shard.slot].replicaSet.members[index].applied = tip
            shards[shard.slot].replicaSet.members[index].durable = tip
            shards[shard.slot].replicaSet.members[index].history = self[shard].history.id
            shards[shard.slot].replicaSet.members[index].replication.fetching = nil
            shards[shard.slot].replicaSet.members[primary].replication.learn(tip, of: index, count: members.count)
        }
        shards[shard.slot].dropEmptyBranches()
        advanceCommitPoint(at: primary, on: shard)
        return reached >= self[shard].replicaSet.writeMajority
            && self[shard].replicaSet.members[primary].replication.committed == tip
    }

    private func canFollow(_ member: Int, _ primary: Int, on shard: ShardID) -> Bool {
        let me = self[shard].replicaSet.members[member]
        guard case .secondary = me.role, me.isDataBearing, me.isResponsive, !me.replication.isHalted,
            me.ballot.term <= self[shard].replicaSet.members[primary].ballot.term,
            me.settings.secondaryDelaySecs == 0, isLinked(primary, member, on: shard)
        else { return false }
        return !network.hasFullDisk(.member(.shard(shard), member))
            && hasNotDiverged(member, from: primary, on: shard)
    }
}
