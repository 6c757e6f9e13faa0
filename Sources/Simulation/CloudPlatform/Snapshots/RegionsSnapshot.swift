package import ShardCluster
import SimKernel
import TrafficModel

/// Regions, the links between them, and one kind of subject in them. Regions are referred to by position.
package struct RegionsSnapshot: Sendable, Equatable {
    package enum Subject: Sendable, Equatable {
        case replicaSet(RegionalSet)
        /// Empty before the first store exists.
        case stores([RegionalStore])
        case balancing(RegionalBalancing)
    }

    package struct Link: Sendable, Equatable {
        package let from: Int
        package let to: Int
        package let roundTripMs: Double
        package let isCut: Bool
    }

    package let regions: [String]
    package let links: [Link]
    package let subject: Subject
}

/// Gives each region one position, whether it is spelled "us-east-1" or "US_EAST_1".
struct RegionPositions {
    private(set) var names: [String] = []

    mutating func position(of region: String) -> Int {
        let spelling = RegionLatency.index(of: region)
        let known = names.firstIndex { $0 == region || spelling != nil && RegionLatency.index(of: $0) == spelling }
        if known == nil {
            // Only AWS regions, such as "us-east-1", are also known in capitals.
            let provider: String = spelling.map { RegionLatency.regions[$0] } ?? region
            names.append(provider.dropLast().last == "-" ? region : provider)
        }
        return known ?? names.count - 1
    }
}

extension Platform {
    /// Replica sets that span regions, stores, users, probes and global balancers.
    package func regionSubjects(_ cluster: Cluster) -> [String] {
        let sets = hasCluster ? cluster.presentShards.filter(Self.spansRegions).map(\.name) : []
        let isRegional = !sets.isEmpty
        let probes = regions.plainProbes.filter { probe in
            isRegional || RegionLatency.index(of: probe.specification.region) != homeRegion
        }
        return sets + regions.stores.map(\.name) + regions.users.map(\.name) + probes.map(\.specification.name)
            + traffic.globals.map(\.settings.name)
    }

    private var homeRegion: Int? { RegionLatency.index(of: configuration.region.name) }

    static func spansRegions(_ shard: Shard) -> Bool {
        shard.replicaSet.members.contains { $0.region != shard.replicaSet.members[0].region }
    }

    /// - Parameter names: The subjects to show; if it is empty, the one that was used last.
    package func regionsSnapshot(_ cluster: Cluster, names: [String]) -> RegionsSnapshot {
        var positions = RegionPositions()
        let subject = regionSubject(cluster, names, &positions)
        var links: [RegionsSnapshot.Link] = []
        for (to, other) in positions.names.enumerated() {
            for (from, region) in positions.names[..<to].enumerated() {
                var isCut = !regions.network.connects(Self.providerName(region), Self.providerName(other))
                if case .replicaSet(let set) = subject { isCut = isCut || set.separates(from, to) }
                let roundTrip = RegionLatency.roundTrip(region, other) ?? RegionLatency.farthest
                links.append(.init(from: from, to: to, roundTripMs: Double(roundTrip) / 1_000, isCut: isCut))
            }
        }
        return RegionsSnapshot(regions: positions.names, links: links, subject: subject)
    }

    private static func providerName(_ region: String) -> String {
        RegionLatency.index(of: region).map { RegionLatency.regions[$0] } ?? region
    }

    private func regionSubject(
        _ cluster: Cluster, _ names: [String], _ positions: inout RegionPositions
    ) -> RegionsSnapshot.Subject {
        if let balancing = regionalBalancing(names, &positions) { return .balancing(balancing) }
        let stores = regions.stores.filter { names.isEmpty || names.contains($0.name) }
        let lastWrite: Micros? = stores.map { $0.writes.last?.time ?? 0 }.max()
        let clients = regionalClientSources(names)
        let lastClient: Micros = clients.map(\.began).max() ?? -1
        let namesSet = cluster.presentShards.contains { names.contains($0.name) }
        if let lastWrite, lastWrite > lastClient { return .stores(regionalStores(stores, &positions)) }
        if hasCluster, names.isEmpty || namesSet || !clients.isEmpty,
            let set = regionalSet(cluster, names, clients, &positions)
        {
            return .replicaSet(set)
        }
        for member in cluster.presentShards.first?.replicaSet.members ?? [] {
            if let region = member.region { _ = positions.position(of: region) }
        }
        return .stores([])
    }
}
