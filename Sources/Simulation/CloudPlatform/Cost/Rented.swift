import ElasticModel
import ShardCluster
import SimKernel

/// Collects the billable resources that are running now.
extension Platform {
    /// Updates the ledger. Called at each sample and after each successful call.
    mutating func observeRentals(_ cluster: Cluster) {
        rentals.observe(rented(cluster), at: now)
    }

    /// Updates a stale ledger, so that resources that start or stop between samples are billed for the exact time.
    ///
    /// - Parameter cluster: `inout` only because unoptimised code would otherwise copy it for every event.
    mutating func observeChanges(_ cluster: inout Cluster) {
        if rentals.isStale { observeRentals(cluster) }
    }

    /// Records replication traffic to members outside their primary's region.
    mutating func observeTraffic(_ cluster: Cluster) {
        guard hasCluster else { return rentals.settleTraffic(at: now) }
        for shard in cluster.shards where shard.isPresent {
            let set = shard.replicaSet
            guard set.members.contains(where: { $0.region != nil }) else { continue }
            let home = set.primary.flatMap { set.members[$0].region }
            let others = set.members.count { $0.isDataBearing && $0.region != home }
            let bytes = ShardReading(shard.id, in: cluster).bytes
            let grown = rentals.growth(of: shard.name, to: bytes)
            let (sent, overflow) = grown.multipliedReportingOverflow(by: Int64(others))
            rentals.send(overflow ? .max : sent, for: shard.name)
        }
        rentals.settleTraffic(at: now)
    }

    func rented(_ cluster: Cluster) -> [Rental] {
        var rentals: [Rental] = []
        for shard in cluster.shards where hasCluster && shard.isPresent { append(shard, to: &rentals) }
        for instance in ec2.instances where instance.state == .running || instance.state == .shuttingDown {
            guard let price = Prices.instance(instance.type.name) else { continue }
            rentals.append(
                Rental(
                    kind: .instance, resource: instance.name ?? instance.id, item: instance.type.name, quantity: 1,
                    perHour: price))
        }
        for node in elastic.nodes.nodes {
            let gigabyte = Double(1 << 30)
            rentals.append(
                Rental(
                    kind: .node, resource: node.name, item: "machine", quantity: 1,
                    perHour: Prices.machine(
                        cpus: Double(node.cpus), memoryGB: Double(node.memoryBytes) / gigabyte,
                        diskGB: Double(node.diskBytes) / gigabyte)))
        }
        appendServices(to: &rentals)
        appendDatabases(to: &rentals)
        appendLeaders(to: &rentals)
        return rentals
    }

    /// Appends the shard's members by tier, and any disk space and IOPS beyond the tier's defaults.
    private func append(_ shard: Shard, to rentals: inout [Rental]) {
        let set = shard.replicaSet
        var tiers: [(name: String, members: Int)] = []
        for index in set.members.indices where set.members[index].isDataBearing {
            let name = set.tier(of: index)
            if let known = tiers.firstIndex(where: { $0.name == name }) {
                tiers[known].members += 1
            } else {
                tiers.append((name, 1))
            }
        }
        for tier in tiers {
            let count = Double(tier.members)
            rentals.append(
                Rental(
                    kind: .database, resource: shard.name, item: tier.name, quantity: count,
                    perHour: (Prices.member(tier: tier.name) ?? 0) * count, since: shard.joinedAt))
        }
        let volume = hardware[shard.name]
        let members = Double(tiers.reduce(0) { $0 + $1.members })
        let extra = Double(max(0, volume.diskGB - volume.tier.diskGB)) * members
        if extra > 0 {
            rentals.append(
                Rental(
                    kind: .storage, resource: shard.name, item: Prices.disk.item, quantity: extra,
                    perHour: Prices.diskPerHour(gigabytes: extra)))
        }
        let operations = Double(max(0, volume.iops - rules.tierModel.iops(diskGB: volume.diskGB))) * members
        if operations > 0 {
            rentals.append(
                Rental(
                    kind: .storage, resource: shard.name, item: Prices.operations.item, quantity: operations,
                    perHour: Prices.operationsPerHour(operations)))
        }
    }
}
