package import BSON
import PlatformCore
package import ShardCluster
import ShardStorage
import SimKernel

extension Platform {
    /// Beyond this many queries in flight, a sample of them is reported.
    static let maxReportedQueries = 5_000

    /// Tells the cluster as much about the loads and disks as a client's command needs.
    ///
    /// - Parameter waits: Whether the command waits for the shards' backlog.
    package func describeLoads(to cluster: inout Cluster, for command: BSONDocument, waits: Bool) {
        let name = command.firstKey
        if name == "dbStats" || name == "dbstats" { describeDisks(to: &cluster) }
        guard !loads.loads.isEmpty else { return }
        var activity = LoadActivity()
        for station in loads.queries.stations where waits {
            let entry = loads.queues.first { $0.shard == station.name }
            activity.waits.append(entry.map { $0.queue.backlog(at: now) + $0.coreWait } ?? 0)
        }
        if name == "currentOp" || name == "serverStatus" || name == "aggregate" && command.firstValue?.string == nil {
            // Diagnostics must not affect the simulation, so this does not use the platform's generator.
            var chance = Generator(seed: UInt64(truncatingIfNeeded: now))
            activity.operations = queriesInFlight(in: cluster, &chance) + batchesInFlight(in: cluster, &chance)
            for load in loads.loads where load.isLive {
                activity.clients += load.specification.clients
                activity.busyClients += Int(load.queriesInFlight.rounded())
                activity.busyClients += load.clients.count { $0 != .thinking && $0 != .stopped }
            }
        }
        cluster.loadActivity = activity
    }

    /// By Little's law, a query's rate on a shard times its time there. The most expensive query comes first.
    private func queriesInFlight(in cluster: Cluster, _ chance: inout Generator) -> [LoadActivity.Operation] {
        var groups: [(load: String?, query: LoadQuery, slot: Int, wait: Double, time: Double)] = []
        for load in loads.loads {
            for query in load.queries {
                for (slot, rate) in query.flow.rates.enumerated() where rate > 0 && slot < cluster.shards.count {
                    let wait = loads.queries.pressures[slot].wait
                    let service = loads.queries.stations[slot].service(query.profile.work[slot])
                    groups.append((load.name, query, slot, wait, wait + service))
                }
            }
        }
        let total = groups.reduce(0) { $0 + $1.query.flow.rates[$1.slot] * $1.time }
        let scale = min(1, Double(Self.maxReportedQueries) / max(total, 1))
        WorkMeter.spend(Int(5 * total * scale))
        var operations: [LoadActivity.Operation] = []
        for (load, query, slot, wait, time) in groups.sorted(by: { $0.query.cores > $1.query.cores }) {
            let (expected, plans) = (query.flow.rates[slot] * time * scale, query.profile.work[slot].plans)
            for position in stride(from: chance.unit(), to: expected, by: 1) {
                let elapsed = time * (1 - position / expected)
                operations.append(
                    LoadActivity.Operation(
                        on: ShardID(slot), query.template.namespace, application: load,
                        command: query.template.command(query.drawFilter(&chance, on: ShardID(slot))),
                        plan: plans[Int(position) % plans.count].summary, elapsed: .seconds(elapsed),
                        wait: .seconds(wait)))
            }
        }
        return operations
    }

    /// Includes the batches that wait for their write concern.
    /// A batch is shown as a find for the share of its time that its reads take.
    private func batchesInFlight(in cluster: Cluster, _ chance: inout Generator) -> [LoadActivity.Operation] {
        var operations: [LoadActivity.Operation] = []
        var waiting: [ShardID: [ShardQueue.Batch]] = [:]
        for (index, load) in loads.loads.enumerated() {
            for case .sending(let since, _, let write) in load.clients {
                let batch = ShardQueue.Batch(load: index, arrival: since, start: since, end: .max)
                for shard in write.waitingShards(in: cluster) { waiting[shard, default: []].append(batch) }
            }
        }
        for entry in loads.queues {
            guard let shard = cluster.shardID(named: entry.shard) else { continue }
            let queued = entry.batches.filter { $0.end > now }
            // The queue is served in order, so the batches that have left it are older.
            let written = waiting[shard, default: []].filter { $0.arrival < queued.first?.arrival ?? .max }
            for batch in written + queued {
                let specification = loads.loads[batch.load].specification
                let name = specification.namespace
                let reading = Double(specification.batch - specification.inserts) * ServiceModel.readCost
                var command: BSONDocument = ["insert": .string(name.collection), "ordered": true]
                var index: IndexSpec?
                if chance.unit() * (reading + Double(specification.inserts)) < reading {
                    command = [
                        "find": .string(name.collection), "filter": .document(drawFilter(of: specification, &chance)),
                    ]
                    index = cluster.index(startingWith: specification.keys.field, of: name, on: shard)
                }
                operations.append(
                    LoadActivity.Operation(
                        on: shard, name, application: loads.loads[batch.load].name, command: command,
                        plan: index.map { "IXSCAN \($0.key.serverText)" }, elapsed: now - batch.arrival,
                        wait: batch.start - batch.arrival))
            }
        }
        WorkMeter.spend(5 * operations.count)
        return operations
    }
}
