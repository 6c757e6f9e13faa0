/// A member's hardware: one of Atlas' dedicated tiers on AWS.
package struct Tier: Sendable, Hashable {
    package let name: String
    package let vCPUs: Int
    package let memoryGB: Int
    /// The disk that comes with the tier unless another is asked for.
    package let diskGB: Int
}

extension Tier {
    /// Atlas' published sizes; M40 with the 160 GB that proof 07 asks for.
    package static let all: [Tier] = [
        Tier(name: "M10", vCPUs: 2, memoryGB: 2, diskGB: 10),
        Tier(name: "M20", vCPUs: 2, memoryGB: 4, diskGB: 20),
        Tier(name: "M30", vCPUs: 2, memoryGB: 8, diskGB: 40),
        Tier(name: "M40", vCPUs: 4, memoryGB: 16, diskGB: 160),
        Tier(name: "M50", vCPUs: 8, memoryGB: 32, diskGB: 160),
        Tier(name: "M60", vCPUs: 16, memoryGB: 64, diskGB: 320),
    ]

    package static func named(_ name: String) -> Tier? {
        all.indices.first { all[$0].name == name }.map { all[$0] }
    }

    /// The default tier, which proof 07 also uses.
    package static let standard = all[3]

    /// "M10, M20, ...", for messages.
    package static var names: String {
        all.map(\.name).joined(separator: ", ")
    }
}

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
