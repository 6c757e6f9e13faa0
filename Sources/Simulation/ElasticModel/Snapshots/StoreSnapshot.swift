import SimKernel

/// The nodes of the elastic store: their processes, what the monitor believes, and what they hold.
package struct StoreSnapshot: Sendable, Equatable {
    package struct Member: Sendable, Equatable {
        package let id: Int
        package let name: String
        package let process: Node.Process
        package let isActive: Bool
        package let isJoining: Bool
        package let isLeaving: Bool
        package let silentSeconds: Double
        package let partitions: Int
        package let bytes: Int64
        /// In percent of the average active node.
        package let size: Double
        package let outages: [Node.Outage]
    }

    /// How a node's size is measured.
    package enum Unit: String, Sendable {
        case partitions, bytes, requests
    }

    package struct Run: Sendable, Equatable {
        package let number: Int
        package let strategy: String
        package let planned: Int
        package let moved: Int
        /// The share of all keys that has moved.
        package let share: Double
        package let seconds: Double
        /// The virtual time at which it began, in microseconds.
        package let start: Int64
        package let isInProgress: Bool
        package let failure: String?
        package let isRemoval: Bool
    }

    package struct Link: Sendable, Hashable {
        package let from: Int
        package let to: Int
    }

    /// How far gossip about the latest node that joined through seeds has spread.
    package struct Rumour: Sendable, Equatable {
        package let newcomer: Int
        package let seeds: [Int]
        package let knownBy: Set<Int>
        /// Who contacted whom in the last round.
        package let exchanges: [Link]
        package let isSpreading: Bool
    }

    package let members: [Member]
    package let activeCount: Int
    package let neededCount: Int
    package let isHealthy: Bool
    package let timeoutSeconds: Double
    package let unit: Unit
    package let hasData: Bool
    /// Whether the rebalancer has other than its default settings.
    package let isConfigured: Bool
    package let strategy: String
    package let virtualNodes: Int
    package let imbalance: Double
    package let lastRun: Run?
    package let rumour: Rumour?

    package static let heartbeatSeconds = NodeRegistry.heartbeatInterval.inSeconds
    package static let strategies = PlacementStrategy.allCases.map(\.rawValue)
}

extension ElasticStore {
    package var nodeNames: [String] { nodes.nodes.map(\.name) }

    package func storeSnapshot() -> StoreSnapshot {
        let (unit, mean, settings) = (sizeUnit, meanNodeSize, rebalancing.settings)
        let members = nodes.nodes.map { node in
            let held = data.totals(of: node.id)
            return StoreSnapshot.Member(
                id: node.id, name: node.name, process: node.process, isActive: node.isActive,
                isJoining: node.isJoining, isLeaving: node.isLeaving,
                silentSeconds: (now - node.lastHeartbeat).inSeconds, partitions: held.partitions, bytes: held.bytes,
                size: 100 * unit.size(of: held) / mean, outages: node.outages)
        }
        return StoreSnapshot(
            members: members, activeCount: nodes.activeCount, neededCount: nodes.needed, isHealthy: nodes.isHealthy,
            timeoutSeconds: nodes.timeout.inSeconds, unit: unit, hasData: !data.isEmpty,
            isConfigured: settings != RebalancerSettings(), strategy: settings.strategy.rawValue,
            virtualNodes: settings.virtualNodes,
            imbalance: Spread(nodes.servingIDs.map { unit.size(of: data.totals(of: $0)) }).imbalance,
            lastRun: rebalancing.current.map(summary), rumour: rumour)
    }

    var sizeUnit: StoreSnapshot.Unit {
        if data.isEmpty { return .partitions }
        return rebalancing.settings.measure == .requests ? .requests : .bytes
    }

    /// Never 0. If the active nodes hold nothing, it is the mean of all nodes.
    var meanNodeSize: Double {
        let unit = sizeUnit
        let means = [nodes.servingIDs, nodes.memberIDs].map { ids in
            Spread(ids.map { unit.size(of: data.totals(of: $0)) }).mean
        }
        return means.first { $0 > 0 } ?? 1
    }

    private func summary(of run: Rebalance) -> StoreSnapshot.Run {
        StoreSnapshot.Run(
            number: run.number, strategy: run.strategy.rawValue, planned: run.planned, moved: run.moved,
            share: Double(run.movedKeys) / Double(max(run.allKeys, 1)),
            seconds: ((run.endedAt ?? now) - run.startedAt).inSeconds, start: run.startedAt,
            isInProgress: run.status == .inProgress, failure: run.failure, isRemoval: run.because.hasPrefix("removal"))
    }

    private var rumour: StoreSnapshot.Rumour? {
        guard let view = nodes.gossip.views.last(where: { !$0.seeds.isEmpty }) else { return nil }
        return StoreSnapshot.Rumour(
            newcomer: view.owner, seeds: nodes.seeds(of: view), knownBy: Set(nodes.nodesAware(view.owner)),
            exchanges: nodes.gossip.exchanges.map { StoreSnapshot.Link(from: $0.from, to: $0.to) },
            isSpreading: nodes.gossip.isInProgress)
    }
}

extension StoreSnapshot.Unit {
    func size(of held: PartitionMap.Totals) -> Double {
        switch self {
        case .partitions: Double(held.partitions)
        case .bytes: Double(held.bytes)
        case .requests: held.requests
        }
    }

    func size(of partition: PartitionMap.Partition) -> Double {
        var held = PartitionMap.Totals()
        held.add(partition)
        return size(of: held)
    }
}
