import ShardStorage

extension Cluster {
    /// The member whose files a node reports for a shard: itself, or else the primary.
    func reportingMember(of shard: ShardID, at node: NodeAddress) -> Int {
        if case .member(shard, let member) = node { member } else { self[shard].acting }
    }
}
