import SimKernel

extension Cluster {
    /// Whether two members of a shard reach each other.
    func isLinked(_ a: Int, _ b: Int, on shard: ShardID) -> Bool {
        let (from, to) = (NodeID.member(.shard(shard), a), NodeID.member(.shard(shard), b))
        return isResponsive(from) && reaches(from, to)
    }

    /// How long a message takes; nil if it does not arrive.
    mutating func linkDelay(on shard: ShardID, from: Int, to: Int) -> Micros? {
        delay(from: .member(.shard(shard), from), to: .member(.shard(shard), to))
    }

    /// The duration of disk work that takes `span` on a healthy disk.
    func onDisk(_ span: Micros, of member: Int, on shard: ShardID) -> Micros {
        if network.hasNoFaults { return span }
        return Micros(Double(span) * network.diskFactor(.member(.shard(shard), member)))
    }
}
