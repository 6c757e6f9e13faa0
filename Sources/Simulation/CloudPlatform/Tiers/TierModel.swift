/// The cache and the disk speed that come with a tier, and whether it can be sharded.
package enum TierModel: Sendable, Hashable {
    /// The figures that Atlas publishes for AWS.
    case atlas
    /// The defaults of a self-managed `mongod` on an AWS general purpose volume, which shardlab 0.1.0 used.
    case selfManaged

    /// The storage engine's cache.
    ///
    /// Atlas gives it a quarter of the memory up to M30 and half from M40 on (Atlas, Cluster Sizing). WiredTiger's default
    /// is half of the memory after the first gigabyte, and at least 256 MB.
    package func cacheBytes(of tier: Tier) -> Double {
        let memoryGB = Double(tier.memoryGB)
        return switch self {
        case .atlas: memoryGB * (memoryGB < 16 ? 0.25 : 0.5) * Volume.bytesPerGB
        case .selfManaged: max(0.5 * (memoryGB - 1), 0.25) * Volume.bytesPerGB
        }
    }

    /// The standard IOPS of a disk: three per gigabyte, within the provider's limits.
    package func iops(diskGB: Int) -> Int {
        switch self {
        case .atlas: min(max(3_000, 3 * diskGB), 16_000)
        case .selfManaged: max(100, 3 * diskGB)
        }
    }

    /// Atlas offers tiers below M30 as replica sets only.
    package func canShard(_ tier: Tier) -> Bool { self == .selfManaged || tier.memoryGB >= 8 }
}
