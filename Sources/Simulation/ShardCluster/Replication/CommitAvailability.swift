import QueryLanguage
import SimKernel

extension Cluster {
    /// Whether a shard has a writable primary with a majority.
    @inline(never)
    func shardCanCommit(_ shard: ShardID) -> Bool {
        // Inlining this, or using && and ||, makes the compiler copy the cluster.
        guard canCommit(.shard(shard)), !isLocked(shard) else { return false }
        return self[shard].replicaSet.isDisturbed ? hasActingPrimary(shard) : true
    }

    /// Whether the acting member is the current primary.
    func hasActingPrimary(_ shard: ShardID) -> Bool {
        let set = self[shard].replicaSet
        guard set.isDisturbed else { return true }
        return set.primary == self[shard].acting && set.members[self[shard].acting].isResponsive
            && set.members[self[shard].acting].ballot.term == self[shard].history.term
    }

    /// - Throws: FailedToSatisfyReadPreference (133) if the config servers have no primary with a majority.
    func requireConfigMajority() throws(CommandError) {
        guard canCommit(.config) else { throw Self.noMember(.primary, in: configServers.name) }
    }

    /// Another member of a shard became primary.
    mutating func primaryChanged(on shard: ShardID) {
        if processes.hasLocks { events.schedule(.blockedRetry, at: now) }
        recoverTransactions(on: shard)
        interruptMigrations(of: shard)
    }

    /// Whether a set has a primary that reaches a majority of the voters, itself included.
    package func canCommit(_ set: SetRef) -> Bool {
        guard let primary = read(set, { $0.primary }) else { return false }
        if !read(set, { $0.isDisturbed }) { return true }
        guard self[set, primary].isResponsive else { return false }
        let configuration = read(set) { $0.configuration(of: primary) }
        let reached = configuration.voters.filter { voter in
            voter == primary || reaches(.member(set, primary), .member(set, voter))
        }
        return reached.count >= configuration.majority
    }
}
