package import BSON
import PlatformCore
import QueryLanguage
package import ShardCluster
import SimKernel

/// What all loads with queries share.
struct QueryState: Sendable {
    /// By shard slot; empty while no such load runs.
    var stations: [QueryStation] = []
    var pressures: [QueryPressure] = []
    /// The time up to which executions have been counted.
    var counted: Micros = 0
    var isScheduled = false
}

/// Queries are rates, not events, so their number does not affect the cost of a simulation.
extension Platform {
    mutating func stepQueries(_ cluster: inout Cluster) {
        loads.queries.isScheduled = false
        for index in loads.queues.indices { loads.queues[index].measureBatches(over: queryStep) }
        updateQueries(&cluster, reroutesNewest: now % MetricStore.interval == 0)
    }

    /// Lets the queries react at once to a command that may have changed indexes or routing.
    package mutating func updateQueries(after command: BSONDocument, _ cluster: inout Cluster) {
        guard loads.loads.contains(where: \.hasQueries), let traits = CommandTable.definition(of: command)?.traits
        else { return }
        if command.firstKey != "profile", !traits.onlyReads, !traits.contains(.changesDocuments) {
            updateQueries(&cluster)
        }
    }

    package var runsQueries: Bool { !loads.queries.stations.isEmpty }

    /// Counts the executions so far, and sets the rates from now on.
    mutating func updateQueries(_ cluster: inout Cluster, reroutesNewest: Bool = false) {
        guard loads.loads.contains(where: \.hasQueries) else { return }
        countQueries(&cluster)
        let active = loads.loads.indices.filter { loads.loads[$0].running && loads.loads[$0].hasQueries }
        let obstacle = reasonForNoQueries(in: cluster)
        for index in loads.loads.indices where loads.loads[index].hasQueries {
            if loads.loads[index].isLive, obstacle == nil {
                loads.loads[index].renewPrices(in: cluster, reroutesNewest: reroutesNewest)
            }
            for query in loads.loads[index].queries.indices {
                loads.loads[index].queries[query].flow = QueryFlow()
                guard let obstacle else { continue }
                loads.loads[index].priced = nil
                loads.loads[index].queries[query].profile = QueryProfile()
                loads.loads[index].queries[query].error = obstacle
            }
        }
        for index in loads.queues.indices where !runsQueries { loads.queues[index].resetBatchShare() }
        let stations = active.isEmpty ? [] : stations(in: cluster)
        let network = QueryNetwork(active.map { loads.loads[$0] }, on: stations, step: queryStep)
        for (place, index) in active.enumerated() {
            for query in loads.loads[index].queries.indices {
                loads.loads[index].queries[query].flow = network.flow(ofQuery: query, load: place)
            }
        }
        loads.queries.stations = stations
        loads.queries.pressures = network.pressures
        for index in loads.queues.indices {
            let slot = stations.firstIndex { $0.name == loads.queues[index].shard }
            let inflow = slot.map { network.pressures[$0].share + stations[$0].maintenance }
            loads.queues[index].queue.setInflow(inflow ?? 0, at: now)
            loads.queues[index].coreWait = .seconds(slot.map { network.pressures[$0].coreWait } ?? 0)
        }
        WorkMeter.spend(20 * active.count + 4 * stations.count)
        guard !active.isEmpty, !loads.queries.isScheduled else { return }
        loads.queries.isScheduled = true
        queue.schedule(.queryStep, at: (now / queryStep + 1) * queryStep)
    }

    /// Why no query can reach a shard, whichever collection it reads.
    private func reasonForNoQueries(in cluster: Cluster) -> CommandError? {
        guard hasCluster else { return .noCluster }
        guard cluster.servers.isInUse else { return nil }
        if cluster.defaultNode == .nowhere { return .hostUnreachable("No router is running.") }
        return cluster.activeShards.isEmpty ? CommandError(.shardNotFound, "The cluster has no shards.") : nil
    }

    private mutating func stations(in cluster: Cluster) -> [QueryStation] {
        var stations = Array(repeating: QueryStation(), count: cluster.shards.count)
        for (shard, reading) in zip(cluster.presentShards.map(\.id), cluster.shardReadings) {
            let index = loads.queueIndex(reading.name)
            var station = QueryStation()
            station.name = reading.name
            station.cores = reading.tier.vCPUs
            station.slowdown = reading.migrating ? ServiceModel.migrationSlowdown : 1
            station.backlog = loads.queues[index].queue.backlog(at: now).inSeconds
            station.batches = loads.queues[index].batchShare
            station.maintenance = reading.hasMaintenance ? ServiceModel.maintenanceShare : 0
            station.isBuildingIndex = cluster.isBuildingIndex(on: shard)
            switch cluster.loadRoundTrip(to: shard) {
            case .success(let time): station.roundTrip = time.inSeconds
            case .failure(let error): station.error = error
            }
            stations[shard.slot] = station
        }
        return stations
    }

    /// Adds the executions since the last call to the counters of the loads and of the cluster.
    mutating func countQueries(_ cluster: inout Cluster) {
        let (from, to) = (loads.queries.counted.inSeconds, now.inSeconds)
        if to > from { logQueries(since: loads.queries.counted, in: &cluster) }
        loads.queries.counted = now
        guard to > from else { return }
        // Rounding the totals instead of the difference lets a rare query add up.
        let count = { (rate: Double) in Int((rate * to).rounded() - (rate * from).rounded()) }
        var sent: [LoadQuery] = []
        for index in loads.loads.indices {
            for (place, query) in loads.loads[index].queries.enumerated() {
                let sentRate = query.flow.answered + query.flow.failed
                loads.loads[index].queries[place].unanswered += max(0, query.flow.offered - sentRate) * (to - from)
                guard sentRate > 0 else { continue }
                let failed = Int64(count(query.flow.failed))
                loads.loads[index].queries[place].answered += Int64(count(query.flow.answered))
                loads.loads[index].queries[place].failed += failed
                loads.loads[index].queries[place].interval.add(query, seconds: to - from)
                if let error = query.flow.error, failed > 0 {
                    loads.fail(code: error.code, message: error.message, at: now, queries: failed)
                }
                if query.flow.answered > 0 { sent.append(query) }
                query.countReads(in: &cluster, count)
            }
        }
        var chance = Generator(seed: UInt64(truncatingIfNeeded: now))
        while let name = sent.first?.template.namespace {
            let own = sent.filter { $0.template.namespace == name }
            sent.removeAll { $0.template.namespace == name }
            cluster.countRoutedLoadReads(own.reduce(0) { $0 + count($1.flow.answered) }, of: name) {
                chance.draw(from: own) { $0.flow.answered }?.drawFilter(&chance) ?? [:]
            }
        }
    }

    var queryViolations: [String] {
        loads.loads.filter(\.hasQueries).flatMap { load -> [String] in
            let isBounded = load.queriesInFlight <= Double(load.specification.clients) * 1.001
            let tooFast = load.queries.filter { !($0.flow.answered + $0.flow.failed <= $0.offeredRate * 1.001) }
            return (isBounded ? [] : ["load \(load.id) has more queries in flight than clients"])
                + tooFast.map { "\($0.name) runs more often than its rate" }
        }
    }
}

extension LoadQuery {
    /// - Parameter count: The number of events that a rate has led to.
    fileprivate func countReads(in cluster: inout Cluster, _ count: (Double) -> Int) {
        for (slot, (rate, work)) in zip(flow.rates, profile.work).enumerated() where rate > 0 {
            cluster.countLoadReads(
                count(rate), on: ShardID(slot), keys: count(rate * work.keys), documents: count(rate * work.documents))
            for (index, share) in work.indexShares {
                cluster.countLoadReads(count(rate * share), ofIndex: index, of: template.namespace, on: ShardID(slot))
            }
            WorkMeter.spend(2)
        }
    }

    /// The filter of a random execution, or of one that asks a given shard.
    func drawFilter(_ chance: inout Generator, on shard: ShardID? = nil) -> BSONDocument {
        let routes = profile.routes.filter { route in shard.map { route.shards.contains($0) } ?? true }
        guard var filters = chance.draw(from: routes, weight: { $0.share })?.filters else { return template.filter }
        if shard == nil, !profile.analyzedFilters.isEmpty { filters = profile.analyzedFilters }
        return filters[Int(chance.below(UInt64(filters.count)))]
    }
}

extension Generator {
    mutating func draw<Item>(from items: [Item], weight: (Item) -> Double) -> Item? {
        var rest = unit() * items.reduce(0) { $0 + weight($1) }
        for item in items {
            rest -= weight(item)
            if rest < 0 { return item }
        }
        return items.last
    }
}
