import PlatformCore

/// The input of a placement strategy.
struct PlacementView: Sendable {
    /// At least one, in order of joining.
    let members: [Node]
    /// The id of each partition's current node, which need not be a member.
    let owners: [Int]
    /// False for partitions on an inactive node. They stay there, whatever the strategy returns.
    let movable: [Bool]
    /// Each partition's weight in bytes or requests; never negative.
    let weights: [Double]
    let settings: RebalancerSettings
}

/// Assigns partitions to nodes.
enum PlacementStrategy: String, Sendable, CaseIterable {
    /// Places partitions on a hash ring, so a node that joins or leaves moves only its own share. Sizes are ignored.
    case consistentHashing = "CONSISTENT_HASHING"
    /// Partition i goes to node i mod n. The counts are as even as possible, but nearly all move when n changes.
    case roundRobin = "ROUND_ROBIN"
    case loadBased = "LOAD_BASED"

    private static let domain = KeyHash.of("partition")

    static func ringPosition(of partition: Int) -> UInt64 { KeyHash.of(domain, UInt64(partition)) }

    /// The id of a node of `view` for each partition.
    func place(_ view: PlacementView) -> [Int] {
        let ids = view.members.map(\.id)
        switch self {
        case .consistentHashing:
            let ring = HashRing(
                nodes: view.members.map { KeyHash.of($0.name) }, virtualNodes: view.settings.virtualNodes)
            return view.owners.indices.map { ids[ring.node(of: Self.ringPosition(of: $0))] }
        case .roundRobin: return view.owners.indices.map { ids[$0 % ids.count] }
        case .loadBased:
            return zip(LoadBased.homes(for: view), view.owners).map { home, owner in home.map { ids[$0] } ?? owner }
        }
    }
}
