import BSON
import ShardCluster
import SimKernel

/// The faults stop; the cluster must recover within a bounded time.
extension Swarm {
    private static let healingLimit: Micros = .minutes(10)
    /// A range may have to wait until orphans are deleted, which takes 15 minutes.
    private static let drainingLimit: Micros = .minutes(60)
    private static let drainingInterval: Micros = .seconds(15)

    mutating func heal() {
        monitor.isHealing = true
        (nextFault, nextAdminOperation) = (.max, .max)
        while let fault = cluster.network.faults.first { cluster.remove(fault) }
        let limit = cluster.now + Self.healingLimit
        while report.violations.isEmpty, let unhealedProblem {
            guard cluster.now < limit else { return note(["not healed: \(text(of: unhealedProblem))"]) }
            step()
        }
        drain()
    }

    private enum UnhealedProblem {
        case client(Int)
        case set(SetRef)
        case members(ShardID)
        case adminOperation
        case migration
        case operation
    }

    /// The first thing that still has to recover.
    private var unhealedProblem: UnhealedProblem? {
        for place in clients.indices {
            if case .thinking = clients[place].state { continue }
            return .client(place)
        }
        let sets = [SetRef.config] + cluster.activeShards.map(SetRef.shard)
        for set in sets where cluster[set].isDisturbed || cluster[set].members.count(where: \.isPrimary) != 1 {
            return .set(set)
        }
        for shard in cluster.activeShards {
            let tip = cluster[shard].history.tip
            if cluster[shard].replicaSet.members.contains(where: { $0.isDataBearing && $0.applied != tip }) {
                return .members(shard)
            }
        }
        if !adminOperations.isEmpty { return .adminOperation }
        if !cluster.migrations.active.isEmpty { return .migration }
        return cluster.operations.ids.isEmpty ? nil : .operation
    }

    private func text(of unhealedProblem: UnhealedProblem) -> String {
        switch unhealedProblem {
        case .client(let place): "a client is still waiting for the answer to \(clients[place].state)"
        case .set(let set):
            "\(cluster[set].name) has not settled: \(cluster.disturbanceReason(of: set) ?? "it has, but not for long enough")"
        case .members(let shard): "members of \(cluster[shard].name) are behind"
        case .adminOperation: "an admin command is still waiting"
        case .migration: "a migration is still in progress"
        case .operation: "an operation is still waiting: \(cluster.operations.all)"
        }
    }

    /// Draining must finish, and leave each drained shard empty.
    private mutating func drain() {
        run(["balancerStart": 1])
        let limit = cluster.now + Self.drainingLimit
        while report.violations.isEmpty, let shard = cluster.activeShards.first(where: { cluster[$0].isDraining }) {
            guard cluster.now < limit else { return note(["\(cluster[shard].name) does not become empty"]) }
            let other = cluster.activeShards.first { !cluster[$0].isDraining }
            if let other, cluster.catalog.databases.contains(where: { $0.primary == shard }) {
                run(["movePrimary": .string(Self.database), "to": .string(cluster[other].name)])
            }
            let owned = [Self.registers, Self.counters, Self.items, Self.accounts].reduce(0) {
                $0 + cluster.ownedDocuments(of: $1, on: shard)
            }
            let name = cluster[shard].name
            run(["removeShard": .string(name)])
            if cluster[shard].state == .removed, owned != 0 { note(["\(name) is removed with \(owned) documents"]) }
            let next = cluster.now + Self.drainingInterval
            while cluster.now < next, report.violations.isEmpty {
                nextCheck = min(nextCheck, next)
                step()
            }
        }
    }
}
