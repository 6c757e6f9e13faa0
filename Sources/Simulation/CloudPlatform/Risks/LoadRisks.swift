import PlatformCore
import ShardCluster
import Signatures
import SimKernel
import Wording

/// The risks of a cluster under its loads.
extension Platform {
    /// A shard with a sample below this has been relieved, or is only busy in bursts.
    private static let minSustainedBusy: Double = 0.75
    private static let maxRoutedFilters: Int = 20

    func loadRiskCauses(in cluster: Cluster) -> [RiskCause] {
        let reshardings = cluster.riskHistory.keyChanges.flatMap { change in
            [
                RiskCause(.scatterGather, key: "\(change.start)") { scatteredQueries(after: change, in: cluster) },
                RiskCause(.reshardUnderLoad, key: "\(change.start)") { busyShards(during: change, in: cluster) },
            ]
        }
        let lostIndexes = loads.loads.flatMap { $0.queries.compactMap(\.lostIndexCause) }
        return weakLoads(in: cluster) + reshardings + lostIndexes + risingKeys(in: cluster) + diagnostics(in: cluster)
            + [
                RiskCause(.noHeadroom, key: "shards") { busyShards(in: cluster) }
            ]
    }

    private func risingKeys(in cluster: Cluster) -> [RiskCause] {
        cluster.catalog.collections.map { name, entry in
            RiskCause(.risingKey, key: "\(name) \(entry.pattern.fields[0].name) \(entry.pattern.fields[0].hashed)") {
                let own = loads.loads.filter { $0.specification.namespace == name }
                // A batch numbers its documents in the order of their keys, so any key would seem to rise.
                let hasSortedBatches = own.contains {
                    if case .growing = $0.specification.keys { false } else { $0.documents > 0 }
                }
                guard own.contains(where: \.running), !hasSortedBatches, cluster.hasRisingKey(entry) else { return [] }
                return [(name.text, "The shard key of \(name) sends its newest documents to one chunk.")]
            }
        }
    }

    private func diagnostics(in cluster: Cluster) -> [RiskCause] {
        cluster.verboseHosts(minSlowMs: RiskKind.minSlowMs).map { host, setting in
            RiskCause(.diagnosticsOn, key: host + setting) {
                loads.running || cluster.riskHistory.isStrict ? [(host, "\(host) still has \(setting).")] : []
            }
        }
    }

    private func weakLoads(in cluster: Cluster) -> [RiskCause] {
        loads.loads.filter { $0.isLive && !$0.hasQueries && $0.specification.inserts > 0 }.compactMap { load in
            guard let count = cluster.weakAcknowledgement(of: load.specification.writeConcern) else { return nil }
            let namespace = load.specification.namespace.text
            return RiskCause(.weakWriteConcern, key: "\(load.id)") {
                load.running ? [(load.name ?? namespace, "A load writes to \(namespace) with w: \(count).")] : []
            }
        }
    }

    private func scatteredQueries(after change: RiskHistory.KeyChange, in cluster: Cluster) -> [RiskCause.Finding] {
        let namespace = change.oldTable.namespace
        return loads.liveQueries.filter { $0.template.namespace == namespace }.compactMap { query in
            let filters = query.profile.routes.flatMap { $0.filters.prefix(Self.maxRoutedFilters) }
            let scattered = filters.count { cluster.scatters($0, targetedBy: change.oldTable) }
            WorkMeter.spend(5 * filters.count)
            guard 2 * scattered > filters.count else { return nil }
            let count = cluster.shards(holding: namespace).count
            return (query.name, "\"\(query.name)\" asked one shard before the resharding, and now asks \(count).")
        }
    }

    /// The last sample before the start misses a load that was just paused, so the next two must confirm it.
    private func busyShards(during change: RiskHistory.KeyChange, in cluster: Cluster) -> [RiskCause.Finding] {
        let names = change.shards.map { cluster[$0].name }
        let end = min(change.end ?? now, change.start + 2 * MetricStore.interval)
        let namespace = change.oldTable.namespace.text
        return utilisation(after: change.start - MetricStore.interval, through: end).compactMap { shard, samples in
            guard names.contains(shard), let busy = samples.first,
                samples.allSatisfy({ 100 * $0 > Double(RiskKind.maxReshardingBusyPercent) })
            else { return nil }
            return (namespace, "The resharding of \(namespace) began while \(shard) was \(Figure.percent(busy)) busy.")
        }
    }

    private func busyShards(in cluster: Cluster) -> [RiskCause.Finding] {
        let window = Micros.minutes(1)
        // The work of a resharding or an index build is temporary.
        let wasResharding = cluster.riskHistory.keyChanges.contains { $0.end ?? now > now - window }
        let wasIndexing = cluster.riskHistory.lastIndexBuild.map { $0 > now - window } ?? false
        guard loads.running, !wasResharding, !wasIndexing else { return [] }
        return utilisation(after: now - window, through: now).compactMap { shard, samples in
            guard samples.count >= window / MetricStore.interval, samples.allSatisfy({ $0 >= Self.minSustainedBusy })
            else { return nil }
            let busy = samples.reduce(0, +) / Double(samples.count)
            guard 100 * busy > Double(RiskKind.maxBusyPercent), !isRelieved(shard) else { return nil }
            return (shard, "\(shard) was \(Figure.percent(busy)) busy in the last minute.")
        }
    }

    /// Whether the demand has just dropped, as it does after a new index, before any sample shows it.
    private func isRelieved(_ shard: String) -> Bool {
        zip(loads.queries.stations, loads.queries.pressures).contains { station, pressure in
            station.name == shard && pressure.share + station.batches < Self.minSustainedBusy
        }
    }

    private func utilisation(after start: Micros, through end: Micros) -> [(shard: String, samples: [Double])] {
        series(named: "utilisation").map { ($0.label ?? "", $0.series.values(from: start + 1, to: end + 1)) }
    }
}
