import PlatformCore
package import ShardCluster
package import SimKernel

/// The course of the scale-out script's latest run.
package struct LoadTestSnapshot: Sendable, Equatable {
    package struct Shard: Sendable, Equatable {
        package let name: String
        package let ordered: Micros
        /// Nil while Atlas is starting it.
        package var joined: Micros?
        package var chunks: Int64 = 0
        package var bytes: Int64 = 0
        package var utilisation = Series()
    }

    package let began: Micros
    /// The present, or the end of the last batch.
    package let end: Micros
    package let isRunning: Bool
    package let documents: Int64
    package let clientsSince: [Micros]
    package let shards: [Shard]
    package let durations: Series
    /// When chunks were moving.
    package let moves: [Range<Micros>]
}

extension Platform {
    package func loadTestSnapshot(_ cluster: Cluster) -> LoadTestSnapshot? {
        guard let run = scripts.last(where: { !$0.clientsSince.isEmpty }) else { return nil }
        let busy = series(named: "utilisation")
        func ordered(_ index: Int) -> Micros { run.ordersSince.dropFirst(index).first ?? now }
        var shards: [LoadTestSnapshot.Shard] = []
        for shard in cluster.shards where shard.isPresent {
            let reading = ShardReading(shard.id, in: cluster)
            shards.append(
                LoadTestSnapshot.Shard(
                    name: shard.name, ordered: ordered(shards.count), joined: shard.joinedAt, chunks: reading.chunks,
                    bytes: reading.bytes, utilisation: busy.first { $0.label == shard.name }?.series ?? Series()))
        }
        for name in requestedCluster(present: shards.map(\.name))?.pending ?? [] {
            shards.append(LoadTestSnapshot.Shard(name: name, ordered: ordered(shards.count)))
        }
        return LoadTestSnapshot(
            began: run.insertingSince,
            end: run.isRunning ? now : max(loads.durations.last?.time ?? now, run.insertingSince),
            isRunning: run.isRunning, documents: Int64(run.result.batches) * ProofPlan.batch,
            clientsSince: run.clientsSince, shards: shards, durations: loads.durations,
            moves: cluster.migrations.history.suffix(500).map { $0.start..<$0.end }
                + cluster.migrations.active.map { $0.startedAt..<max($0.startedAt, now) })
    }
}
