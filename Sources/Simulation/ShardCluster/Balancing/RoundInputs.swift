import ShardStorage
import SimKernel

/// Everything that the decisions of a balancer round depend on. Collecting it reads one number per collection and shard.
struct RoundInputs: Sendable {
    private let catalog: Catalog
    private let available: [ShardID]
    private let resharded: Namespace?
    private var shards: TraceHash = TraceHash()

    init(_ cluster: borrowing Cluster, available: [ShardID]) {
        catalog = cluster.catalog
        self.available = available
        resharded = cluster.resharding?.namespace
        for id in cluster.activeShards {
            // The oplog would not do, because an idle shard writes no-ops to it.
            shards.combine(cluster.shards[id.slot].history.collections.sizesHash)
            shards.combine(
                Int64(2 * cluster.shards[id.slot].orphans.count + (cluster.shards[id.slot].isDraining ? 1 : 0)))
            for zone in cluster.shards[id.slot].zones { shards.combine(bytes: zone.utf8) }
        }
    }

    func isSame(as other: RoundInputs) -> Bool {
        shards.value == other.shards.value && available == other.available && resharded == other.resharded
            && catalog.collections.isUnchangedCopy(of: other.catalog.collections)
            && catalog.zones == other.catalog.zones && catalog.settings == other.catalog.settings
    }
}
