extension Cluster {
    /// Whether the primaries of two shards reach each other; true if one of them has no primary, which callers check.
    func isLinked(_ a: ShardID, _ b: ShardID) -> Bool {
        guard a != b, !network.hasNoFaults, let from = self[a].replicaSet.primary, let to = self[b].replicaSet.primary
        else { return true }
        return reaches(.member(.shard(a), from), .member(.shard(b), to))
    }

    /// Whether the primaries of these shards can all reach each other.
    func areLinked(_ shards: [ShardID]) -> Bool {
        network.hasNoFaults || shards.allSatisfy { one in shards.allSatisfy { isLinked(one, $0) } }
    }
}
