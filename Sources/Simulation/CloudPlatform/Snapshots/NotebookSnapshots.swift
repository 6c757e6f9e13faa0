package import ShardCluster
import SimKernel

/// Throughput against cost: the learner's measurements, and the cluster as it is.
package struct CapacitySnapshot: Sendable, Equatable {
    package struct Server: Sendable, Equatable {
        package let name: String
        package let tier: String
        package let cpus: Int
    }

    /// The result of `cost.usl`, priced like the measurements that it was fitted to.
    package struct Curve: Sendable, Equatable {
        package let unitCostPerHour: Double
        /// For the sizes 1, 2, 3 and so on.
        package let throughputs: [Double]
        package let limit: Double?

        static let maxSize = 16
    }

    package let measurements: [CapacityMeasurement]
    package let curve: Curve?
    /// The primary of each shard.
    package let servers: [Server]
    package let perHour: Double
    /// The tier of a rolling update that is under way.
    package let nextTier: String?
}

/// The monthly cost of the machines of the last `cost.compare`, in dollars.
package struct PurchaseSnapshot: Sendable, Equatable {
    package let machines: Double
    package let cpus: Double
    package let memoryGB: Double
    package let diskGB: Double
    package let owned: Double
    package let rentedAllDay: Double
    /// The share of the day at which both cost the same.
    package let breakEvenUse: Double
}

extension Platform {
    package var hasMeasurements: Bool { !notebook.measurements.isEmpty }

    package func capacitySnapshot(_ cluster: Cluster) -> CapacitySnapshot {
        var servers: [CapacitySnapshot.Server] = []
        for shard in cluster.shards where shard.isPresent {
            let tier = Tier.named(shard.replicaSet.servingTier) ?? .standard
            servers.append(CapacitySnapshot.Server(name: shard.name, tier: tier.name, cpus: tier.vCPUs))
        }
        return CapacitySnapshot(
            measurements: notebook.measurements, curve: fittedCurve, servers: servers,
            perHour: rented(cluster).reduce(0) { $0 + $1.perHour },
            nextTier: cluster.tierUpdate.flatMap { $0.isInProgress ? $0.tier : nil })
    }

    /// Nil unless a point of the fit is one of the measurements, which gives the price of a machine.
    private var fittedCurve: CapacitySnapshot.Curve? {
        guard let (law, points) = notebook.fit else { return nil }
        let known = notebook.measurements.first { measurement in
            points.contains { $0.size == measurement.size && abs(measurement.throughput / $0.throughput - 1) < 0.05 }
        }
        guard let known else { return nil }
        return CapacitySnapshot.Curve(
            unitCostPerHour: known.perHour / known.size,
            throughputs: (1...CapacitySnapshot.Curve.maxSize).map { law.throughput(at: Double($0)) }, limit: law.limit)
    }

    package var purchaseSnapshot: PurchaseSnapshot? {
        notebook.purchase.map {
            PurchaseSnapshot(
                machines: $0.count, cpus: $0.size.cpus, memoryGB: $0.size.memoryGB, diskGB: $0.size.diskGB,
                owned: $0.running + $0.depreciation, rentedAllDay: $0.rentAtFullUse, breakEvenUse: $0.breakEvenUse)
        }
    }
}
