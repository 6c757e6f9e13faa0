package import BSON
import PlatformCore
package import ShardCluster
import ShardStorage
package import SimKernel

/// The loads that insert into a collection.
package struct InsertLoadSnapshot: Sendable, Equatable {
    /// Zero once all of them have stopped.
    package var clients = 0
    /// The throughput of all loads in the last minute; nil before a batch has ended.
    package var documentsPerSecond: Double?
    package var lastBatchSeconds: Double?
    package var failedBatches: Int64 = 0
    /// A batch has failed or waits for a retry.
    package var isFailing = false
    /// The documents of the newest batches, by shard.
    package var shares: [String: Int64] = [:]
    /// Evenly spaced documents of the newest batch, with only their key.
    package var sample: [BSONDocument] = []

    package var isRunning: Bool { clients > 0 }

    static let sampleSize: Int64 = 30
}

/// The cluster size that has been requested from Atlas.
package struct RequestedCluster: Sendable, Equatable {
    package let project: String
    package let cluster: String
    package let shards: Int
    /// The shards that are being provisioned.
    package let pending: [String]
}

extension Platform {
    /// The collections of all loads, each with the time at which its load began.
    package var loadTargets: [(namespace: Namespace, began: Micros)] {
        loads.loads.map { ($0.specification.namespace, $0.began) }
    }

    /// Nil if no load has ever inserted into the collection.
    package func insertLoadSnapshot(of name: Namespace) -> InsertLoadSnapshot? {
        let own = loads.loads.filter { $0.specification.namespace == name && !$0.hasQueries }
        guard !own.isEmpty else { return nil }
        var snapshot = InsertLoadSnapshot(failedBatches: loads.failed)
        let running = own.filter(\.running)
        guard let first = running.first, let newest = running.last else { return snapshot }
        for load in running {
            snapshot.clients += load.specification.clients
            let isRetrying = load.clients.contains { if case .retrying = $0 { true } else { false } }
            snapshot.isFailing = snapshot.isFailing || load.isFailing || isRetrying
            for share in load.lastShares.counts { snapshot.shares[share.shard, default: 0] += share.count }
        }
        snapshot.sample = sample(of: newest.specification)
        guard let last = loads.durations.last, last.time > first.began else { return snapshot }
        let from = max(first.began, now - .minutes(1))
        snapshot.lastBatchSeconds = last.value
        snapshot.documentsPerSecond = loads.inserted.sum(from: from) / (now - from).inSeconds
        return snapshot
    }

    private func sample(of specification: LoadSpecification) -> [BSONDocument] {
        let count = specification.inserts
        let parts = specification.keys.batches(count: count, firstNumber: max(0, loads.nextNumber - count), padBytes: 0)
        return parts.flatMap { part -> [BSONDocument] in
            let dots = (part.count * min(count, InsertLoadSnapshot.sampleSize) + count / 2) / count
            return (0..<dots).map { dot in
                let offset = Double(part.width) * (Double(dot) + 0.5) / Double(dots)
                return [part.field: .int64(part.low &+ Int64(offset))]
            }
        }
    }

    /// The share of the last sampling interval in which each shard worked for loads.
    package var shardUtilisation: [String: Double] {
        var shares: [String: Double] = [:]
        for entry in metrics.series(named: "utilisation") {
            if let label = entry.label, let last = entry.series.last { shares[label] = last.value }
        }
        return shares
    }

    /// Nil unless Atlas manages the cluster.
    package func requestedCluster(present: [String]) -> RequestedCluster? {
        guard let cluster = atlas.cluster else { return nil }
        var names = present
        while names.count < cluster.wantedShards { names.append(ShardNames.next(after: names)) }
        return RequestedCluster(
            project: atlas.projects.first { $0.id == cluster.project }?.name ?? cluster.project, cluster: cluster.name,
            shards: cluster.wantedShards, pending: Array(names.dropFirst(present.count)))
    }
}
