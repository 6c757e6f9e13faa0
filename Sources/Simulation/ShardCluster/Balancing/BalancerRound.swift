import BSON
import SimKernel

extension Cluster {
    /// One round: splits chunks at zone boundaries, then selects and starts migrations. The next round begins after the
    /// last of them has ended.
    mutating func runBalancerRound() {
        guard case .waiting = balancer.state else { return }
        guard topology.sharded, balancerMayRun, configCanCommit else {
            return events.schedule(.balancerRound, at: now + BalancerTimes.idle)
        }
        balancer.rounds += 1
        let started = startChosenMigrations()
        if started == 0 {
            events.schedule(.balancerRound, at: now + BalancerTimes.idle)
        } else {
            balancer.state = .moving(started: started, left: started, since: now)
        }
    }

    /// Counts a finished migration, and ends the round if it was the last one.
    mutating func balancerMigrationEnded() {
        guard case .moving(let started, let left, let since) = balancer.state else { return }
        guard left <= 1 else {
            balancer.state = .moving(started: started, left: left - 1, since: since)
            return
        }
        balancer.state = .waiting
        logRound(moved: started, since: since)
        answerBalancerStops()
        events.schedule(.balancerRound, at: now + span(.balancerMigrationsThrottlingMs, of: .config))
    }

    /// Whether the balancer is enabled and, if it has an active window, within it.
    package var balancerMayRun: Bool {
        guard catalog.settings.balancerEnabled else { return false }
        guard let window = catalog.settings.activeWindow else { return true }
        let minute = Int(VirtualDate.ms(now) / 60_000 % 1440)
        return window.contains(minute: minute)
    }

    /// Splits chunks at zone boundaries, starts the migrations that the policy selects, and returns their number.
    private mutating func startChosenMigrations() -> Int {
        var available: [ShardID] = []
        for shard in activeShards where migrations.involving(shard) == nil {
            if shardCanCommit(shard) { available.append(shard) }
        }
        var names = catalog.collections.names
        let inputs = RoundInputs(self, available: available)
        if balancer.idleInputs?.value.isSame(as: inputs) == true {
            // These are the draws of the shuffle, so that skipping a round changes nothing that follows.
            for count in stride(from: names.count, to: 1, by: -1) { _ = generator.below(UInt64(count)) }
            WorkMeter.spend(names.count / 128)
            return 0
        }
        balancer.idleInputs = migrations.active.isEmpty ? CopyOnWrite(inputs) : nil
        let workPerZone = 1 + names.count / 64
        WorkMeter.spend(names.count + catalog.zones.count * workPerZone)
        splitAtZoneBounds()
        generator.shuffle(&names)
        var started = 0
        for name in names {
            guard available.count >= 2, let entry = catalog.collections[name], !entry.noBalance, !entry.unsplittable,
                resharding?.namespace != name
            else { continue }
            if entry.defragmentation != nil {
                balancer.idleInputs = nil
                started += defragment(name, availableShards: &available)
                continue
            }
            for selected in balancerPolicy(for: entry).selectChunksToMove(availableShards: &available) {
                balancer.idleInputs = nil
                let range = rangeToMove(from: selected.chunk, of: entry)
                let migration = try? startMigration(
                    of: range, in: entry, from: selected.from, to: selected.to, by: .balancer(selected.reason),
                    forceJumbo: selected.reason == .draining || catalog.settings.attemptsJumboChunks)
                if migration != nil { started += 1 }
            }
        }
        return started
    }

    func balancerPolicy(for entry: CollectionEntry) -> BalancerPolicy {
        var statistics: [ShardStatistics] = []
        // A closure would copy the cluster.
        for id in activeShards {
            statistics.append(
                ShardStatistics(
                    shard: id, isDraining: shards[id.slot].isDraining, zones: shards[id.slot].zones,
                    bytes: ownedBytes(of: entry.namespace, on: id)))
        }
        return BalancerPolicy(
            shards: statistics, chunks: entry.chunks, zones: catalog.zones(of: entry.namespace),
            rangeSizeBytes: rangeSizeBytes(of: entry))
    }

    /// Splits chunks that contain a zone boundary: the only splits that the balancer makes.
    mutating func splitAtZoneBounds() {
        for zone in catalog.zones {
            for bound in [zone.range.min, zone.range.max] {
                guard let entry = catalog.collections[zone.namespace], bound > entry.pattern.globalMin,
                    bound < entry.pattern.globalMax
                else { continue }
                let index = entry.chunks.index(containing: bound.key)
                let chunk = entry.chunks.chunks[index]
                if chunk.min < bound, !isMoving(chunk.range, of: zone.namespace) {
                    split(index, of: zone.namespace, at: [bound])
                }
            }
        }
    }

    /// Whether a chunk contains a zone boundary.
    func hasZoneSplits(_ entry: CollectionEntry) -> Bool {
        catalog.zones.contains { zone in
            zone.namespace == entry.namespace
                && [zone.range.min, zone.range.max].contains { bound in
                    bound > entry.pattern.globalMin && bound < entry.pattern.globalMax
                        && entry.chunks.chunks[entry.chunks.index(containing: bound.key)].min < bound
                }
        }
    }

    func isMoving(_ range: ShardKeyRange, of name: Namespace) -> Bool {
        migrations.active.contains { $0.namespace == name && $0.range.overlaps(range) }
    }
}
