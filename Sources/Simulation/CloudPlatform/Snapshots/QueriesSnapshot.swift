package import BSON
import PlatformCore
import QueryLanguage
package import ShardCluster
import SimKernel

/// The queries of all loads that have not been stopped, and their work on the shards.
package struct QueriesSnapshot: Sendable, Equatable {
    package struct Query: Sendable, Equatable {
        package let name: String
        package let namespace: Namespace
        /// The find command of one execution.
        package let example: BSONDocument
        package let isPaused: Bool
        /// Executions per second.
        package let rate: Double
        package let throughput: Double
        package let failed: Int64
        /// Why executions are failing now.
        package let error: String?
        /// Seconds; nil if nothing is answered.
        package let mean: Double?
        package let p95: Double?
        package let plan: QueryProfile.Plan
        /// The shards that most executions ask.
        package let usualShards: [ShardID]
        /// Means per execution.
        package let shards: Double
        package let keys: Double
        package let documents: Double
        package let returned: Double
        package let processorSeconds: Double
        /// Its share of the processor time of all queries.
        package let workShare: Double

        package var offeredRate: Double { isPaused ? 0 : rate }
    }

    /// The figures are shares of the shard's capacity.
    package struct Shard: Sendable, Equatable {
        package let id: ShardID
        package let name: String
        package var isDown = false
        /// In the order of the snapshot's queries.
        package var queries: [Double]
        package var batches = 0.0
        package var maintenance: Double = 0.0
        package var maintenanceName: String = "resharding"

        package var utilisation: Double { queries.reduce(batches + maintenance, +) }
    }

    package let queries: [Query]
    package let shards: [Shard]
}

extension Platform {
    package var queryNames: [String] { loads.liveQueries.map(\.name) }

    /// The names of all queries that have ever run, by the load that first had them, and then alphabetically.
    package var queryHistory: [String] {
        var seen: Set<String> = []
        return loads.loads.flatMap { $0.queries.map(\.name).sorted() }.filter { seen.insert($0).inserted }
    }

    package func queriesSnapshot(in cluster: Cluster) -> QueriesSnapshot {
        let live = loads.liveQueries
        let cores = live.reduce(0) { $0 + $1.cores }
        let queries = loads.loads.filter(\.isLive).flatMap { load in
            load.queries.map { query in
                let (profile, flow) = (query.profile, query.flow)
                let usual = profile.routes.max { $0.share < $1.share }
                return QueriesSnapshot.Query(
                    name: query.name, namespace: query.template.namespace,
                    example: query.template.command(usual?.filters.first ?? query.template.filter),
                    isPaused: query.isPaused || load.isPaused, rate: query.rate, throughput: flow.answered,
                    failed: query.failed, error: flow.error?.message, mean: flow.answered > 0 ? flow.mean : nil,
                    p95: flow.answered > 0 ? flow.p95 : nil, plan: profile.plan, usualShards: usual?.shards ?? [],
                    shards: profile.total { _ in 1 }, keys: profile.total(\.keys),
                    documents: profile.total(\.documents), returned: profile.returned,
                    processorSeconds: profile.total(\.seconds), workShare: cores > 0 ? query.cores / cores : 0)
            }
        }
        return QueriesSnapshot(queries: queries, shards: cluster.presentShards.map { work(of: live, on: $0) })
    }

    private func work(of queries: [LoadQuery], on shard: Shard) -> QueriesSnapshot.Shard {
        var work = QueriesSnapshot.Shard(id: shard.id, name: shard.name, queries: queries.map { _ in 0 })
        let slot = shard.id.slot
        guard let station = loads.queries.stations.dropFirst(slot).first else {
            if sendsBatches { work.batches = shardUtilisation[shard.name] ?? 0 }
            return work
        }
        // While a backlog builds up, more work arrives than is done.
        let arriving = max(1, loads.queries.pressures[slot].share + station.batches + station.maintenance)
        for (index, query) in queries.enumerated() {
            guard let rate = query.flow.rates.dropFirst(slot).first, rate > 0 else { continue }
            work.queries[index] = rate * station.service(query.profile.work[slot]) / Double(station.cores) / arriving
        }
        work.batches = station.batches / arriving
        work.maintenance = station.maintenance / arriving
        if station.isBuildingIndex { work.maintenanceName = "index build" }
        // The moving average lags behind a long batch, which takes all that is left.
        let queued = loads.queues.first { $0.shard == shard.name }?.batches.last
        if let queued, queued.end > now, loads.queries.pressures[slot].backlog > 0 {
            work.batches += 1 - work.utilisation
        }
        work.isDown = station.error != nil
        return work
    }
}

extension QueriesSnapshot.Query {
    static let fields: KeyValuePairs<String, String> = [
        "name, namespace, paused, rate": "The query's settings.",
        "throughput": "Executions answered per second.",
        "failed, error": "Failed executions so far, and why they fail now.",
        "meanMs, p95Ms": "Latency; null while nothing is answered.",
        "plan, indexes, sortsInMemory": "The most frequent plan.",
        "shards, keysExamined, docsExamined, returned, cpuMs": "Means per execution, over all shards.",
        "workShare": "Its share of all queries' CPU time, from 0 to 1.",
    ]

    /// An entry of `load.queries()`.
    var document: BSONDocument {
        let milliseconds = { (seconds: Double?) -> BSONValue in seconds.map { .double($0 * 1_000) } ?? .null }
        var document: BSONDocument = [
            "name": .string(name), "namespace": .string(namespace.text), "paused": .bool(isPaused),
            "rate": .double(rate), "throughput": .double(throughput), "failed": .number(failed),
            "meanMs": milliseconds(mean), "p95Ms": milliseconds(p95), "plan": .string(plan.summary),
            "indexes": .array(plan.indexes.map(BSONValue.string)), "sortsInMemory": .bool(plan.sortsInMemory),
            "shards": .double(shards), "keysExamined": .double(keys), "docsExamined": .double(documents),
            "returned": .double(returned), "cpuMs": milliseconds(processorSeconds), "workShare": .double(workShare),
        ]
        if let error { document.append("error", .string(error)) }
        return document
    }
}
