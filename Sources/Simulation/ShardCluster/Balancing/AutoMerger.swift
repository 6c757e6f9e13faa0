import BSON
import SimKernel

extension Cluster {
    /// Merges adjacent chunks of one shard that have been there for a while and are not jumbo.
    mutating func runAutoMerger() {
        // When the interval parameter changes, the event of the old schedule stays in the queue.
        guard now >= balancer.autoMergedAt + span(.autoMergerIntervalSecs, of: .config) else { return }
        balancer.autoMergedAt = now
        scheduleAutoMerge()
        guard balancerMayRun, configCanCommit, catalog.settings.autoMergerEnabled else { return }
        let horizon = mergeHorizon
        for name in catalog.collections.names {
            guard let entry = catalog.collections[name], entry.enableAutoMerge, !entry.noBalance,
                resharding?.namespace != name, !migrations.active.contains(where: { $0.namespace == name })
            else { continue }
            WorkMeter.spend(1 + entry.chunks.chunks.count / 8)
            for run in mergeableRuns(of: entry, before: horizon).reversed() { merge(run, of: name, what: "autoMerge") }
        }
    }

    mutating func scheduleAutoMerge() {
        let due = balancer.autoMergedAt + span(.autoMergerIntervalSecs, of: .config)
        events.schedule(.autoMergeRound, at: max(now, due))
    }

    /// Chunks that have been on their shard since before this second may be merged: no snapshot read needs their history.
    var mergeHorizon: UInt32 {
        let seconds = UInt32(truncatingIfNeeded: VirtualDate.seconds(now))
        let window = parameter(.minSnapshotHistoryWindowInSeconds, of: .config).int64 ?? 0
        return seconds > window ? seconds - UInt32(clamping: window) : 0
    }

    func mergeableRuns(of entry: CollectionEntry, before horizon: UInt32) -> [ClosedRange<Int>] {
        let chunks = entry.chunks.chunks
        let zones = catalog.zones(of: entry.namespace)
        var runs: [ClosedRange<Int>] = []
        var start = 0
        while start < chunks.count {
            var end = start
            while end + 1 < chunks.count, isMergeable(chunks[start], horizon), isMergeable(chunks[end + 1], horizon),
                chunks[end + 1].shard == chunks[start].shard, !zones.hasBound(at: chunks[end + 1].min)
            {
                end += 1
            }
            if end > start { runs.append(start...end) }
            start = end + 1
        }
        return runs
    }

    private func isMergeable(_ chunk: Chunk, _ horizon: UInt32) -> Bool {
        !chunk.jumbo && chunk.onCurrentShardSince.seconds < horizon
    }

}
