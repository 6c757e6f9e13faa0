import CloudPlatform
import ShardCluster
import SimKernel

extension Sandbox {
    private static let regionPartition = "regionPartition"

    /// Updates the cluster's network partitions to match those between regions, after `regions.partition` or
    /// `regions.heal`.
    mutating func followRegionPartitions() {
        let wanted = platform.regionCuts.compactMap { cut -> Fault.Kind? in
            let here: [NodeID]
            let there: [NodeID]
            switch cut {
            case .link(let first, let second):
                here = nodes(in: first)
                there = nodes(in: second)
            case .isolated(let region):
                here = nodes(in: region)
                there = cluster.allNodes.filter { !here.contains($0) }
            }
            return here.isEmpty || there.isEmpty ? nil : .partition(from: here, to: there, twoWay: true)
        }
        let present = cluster.network.faults.filter { $0.name == Self.regionPartition }
        for fault in present where !wanted.contains(fault.kind) { cluster.remove(fault) }
        for kind in wanted where !present.contains(where: { $0.kind == kind }) {
            cluster.inject(kind, named: Self.regionPartition)
        }
    }

    private func nodes(in region: String) -> [NodeID] {
        guard let place = RegionLatency.index(of: region) else { return [] }
        return cluster.allNodes.filter { RegionLatency.index(of: cluster.region(of: $0)) == place }
    }
}

extension Cluster {
    /// All members, the routers and the client.
    var allNodes: [NodeID] { allMembers + routers.indices.map { .router($0) } + [.client] }
}
