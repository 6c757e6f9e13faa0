import PlatformCore
import SimKernel

/// A shard's machine and disk.
package struct Volume: Sendable, Hashable {
    package var tier: Tier
    package var diskGB: Int
    package var iops: Int
    package var autoExpand: Bool

    package init(tier: Tier, diskGB: Int, iops: Int, autoExpand: Bool) {
        self.tier = tier
        self.diskGB = diskGB
        self.iops = iops
        self.autoExpand = autoExpand
    }

    package init(tier: Tier, model: TierModel) {
        self.init(tier: tier, diskGB: tier.diskGB, iops: model.iops(diskGB: tier.diskGB), autoExpand: true)
    }

    package static let bytesPerGB = 1_073_741_824.0

    /// Atlas expands a disk that is 90% full to a size at which it is 70% full.
    mutating func expand(used: Double, model: TierModel) {
        guard autoExpand, used > 0.9 * Double(diskGB) else { return }
        diskGB = Int((used / 0.7).rounded(.up))
        iops = max(iops, model.iops(diskGB: diskGB))
    }

    /// The server stops writing with less than 500 MB left.
    func isFull(used: Double) -> Bool {
        used > Double(diskGB) - 0.5
    }
}

/// The volume of each shard, in order of joining.
package struct Hardware: Sendable {
    private var standard: Volume
    private var shards: [String] = []
    private var volumes: [Volume] = []
    /// By shard name. It does not affect the simulation, so it is not hashed.
    private(set) var peakUsedGB: [String: Double] = [:]

    package init(standard: Volume) {
        self.standard = standard
    }

    /// A shard without a volume of its own has the cluster's standard one.
    package subscript(shard: String) -> Volume {
        get { shards.firstIndex(of: shard).map { volumes[$0] } ?? standard }
        _modify {
            let index = shards.firstIndex(of: shard) ?? shards.count
            if index == shards.count {
                shards.append(shard)
                volumes.append(standard)
            }
            yield &volumes[index]
        }
    }

    mutating func observe(_ reading: ShardReading, model: TierModel) {
        self[reading.name].expand(used: reading.diskUsedGB, model: model)
        peakUsedGB[reading.name] = max(peakUsedGB[reading.name] ?? 0, reading.diskUsedGB)
    }

    mutating func setTier(_ tier: Tier) { changeVolumes { $0.tier = tier } }

    mutating func resize(diskGB: Int, iops: Int, autoExpand: Bool) {
        changeVolumes { volume in
            volume.diskGB = max(volume.diskGB, diskGB)
            volume.iops = max(volume.iops, iops)
            volume.autoExpand = autoExpand
        }
    }

    mutating func changeVolumes(_ change: (inout Volume) -> Void) {
        change(&standard)
        for index in volumes.indices { change(&volumes[index]) }
    }

    func hash(into trace: inout TraceHash) {
        for (shard, volume) in zip([""] + shards, [standard] + volumes) {
            trace.combine(shard)
            trace.combine(volume.tier.name)
            trace.combine(Int64(volume.diskGB))
            trace.combine(Int64(volume.iops))
            trace.combine(volume.autoExpand ? UInt64(1) : 0)
        }
    }
}
