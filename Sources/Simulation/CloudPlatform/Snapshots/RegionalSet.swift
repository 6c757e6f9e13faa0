import BSON
import ShardCluster
import SimKernel

/// The members of a replica set by region, and its clients.
package struct RegionalSet: Sendable, Equatable {
    package struct Node: Sendable, Equatable {
        package let name: String
        package let region: Int
        package let isPrimary: Bool
        package let isDown: Bool
        package let priority: Double
        /// The members that a partition separates it from.
        package let separated: [Int]
        /// It runs, but a partition keeps it from a majority.
        package let isCutOff: Bool
        package let lagSeconds: Int
    }

    package struct Rollback: Sendable, Equatable {
        package let time: Double
        package let member: String
        package let entries: Int
    }

    package let name: String
    package let members: [Node]
    package let clients: [RegionalClient]
    package let lastRollback: Rollback?

    func separates(_ region: Int, _ other: Int) -> Bool {
        members.contains { $0.region == region && $0.separated.contains { members[$0].region == other } }
    }
}

extension Platform {
    func regionalSet(
        _ cluster: Cluster, _ names: [String], _ sources: [RegionalClientSource], _ positions: inout RegionPositions
    ) -> RegionalSet? {
        let shards = cluster.presentShards
        let used = sources.lazy.compactMap { self.shard(usedBy: $0) }.first
        let chosen: Shard? =
            shards.first { $0.id == used } ?? shards.first { names.contains($0.name) }
            ?? shards.first(where: Self.spansRegions) ?? shards.first
        guard let shard = chosen else { return nil }
        let set = shard.replicaSet
        let configured = set.members.indices.filter { set.members[$0].isConfigured }
        let newest: Int = configured.map { Int(set.members[$0].applied.timestamp.seconds) }.max() ?? 0
        let members: [RegionalSet.Node] = configured.map { index in
            let (member, node) = (set.members[index], NodeID.member(.shard(shard.id), index))
            let separated = configured.indices.filter { position in
                let other = NodeID.member(.shard(shard.id), configured[position])
                return !cluster.network.isOpen(from: node, to: other) || !cluster.network.isOpen(from: other, to: node)
            }
            let lostVotes: Int = separated.reduce(0) { $0 + set.members[configured[$1]].votes }
            let votes: Int = set.members.reduce(0) { $0 + $1.votes }
            return RegionalSet.Node(
                name: Self.shortName(member.host), region: positions.position(of: cluster.region(of: node)),
                isPrimary: member.isPrimary && member.isResponsive, isDown: !member.isResponsive,
                priority: member.priority, separated: separated,
                isCutOff: member.isResponsive && votes - lostVotes < set.majority,
                lagSeconds: member.isArbiter ? 0 : newest - Int(member.applied.timestamp.seconds))
        }
        let rollback = shard.rollbacks.last.map {
            RegionalSet.Rollback(time: $0.at.inSeconds, member: Self.shortName($0.host), entries: $0.entries)
        }
        let clients = sources.map { regionalClient($0, members, &positions) }
        return RegionalSet(name: shard.name, members: members, clients: clients, lastRollback: rollback)
    }

    private func shard(usedBy source: RegionalClientSource) -> ShardID? {
        guard case .users(_, let place) = source.kind,
            case .set(let shard) = pools.clients[pools.runs[place.run].specification.reads].specification.target
        else { return nil }
        return shard
    }

    /// "shard-01-a" for "shard-01-a.shardlab.test:27018".
    fileprivate static func shortName(_ host: String) -> String { String(host.prefix { $0 != "." && $0 != ":" }) }
}

extension [RegionalSet.Node] {
    func position(ofHost host: String) -> Int? {
        let name = Platform.shortName(host)
        return firstIndex { $0.name == name }
    }
}
