import PlatformCore
import ShardCluster
import SimKernel

extension Metric {
    static let batchExecutionTimes = Metric(
        "batch_execution_times", .summary, .seconds, cadence: .own,
        "Duration of each batch, recorded when it completes.")
    static let batchP95 = Metric("batch_p95", .gauge, .seconds, "95th percentile of the last interval's batch times.")
    static let loadMetrics = [batchExecutionTimes] + LoadRegistry.meter.metrics
    static let shardMetrics = ShardSample.meter.metrics + ShardTotals.meter.metrics
    static let dashboardMetrics = [batchP95] + ShardActivity.meter.metrics
}

extension LoadRegistry {
    static let meter = Meter<LoadRegistry>([
        .counter("documents_inserted", "documents", "All documents that loads have inserted.") { Double($0.documents) }
    ])
}

/// The metrics sampled from a shard.
struct ShardSample: Sendable {
    let chunks: Int
    let bytes: Int64
    let backlog: Micros
    /// The fraction of the last interval in which the shard was busy.
    let busy: Double

    static let meter = Meter<ShardSample>(
        by: "shard",
        [
            .gauge("chunk_counts", .of("ranges"), "Ranges by shard.") { Double($0.chunks) },
            .gauge("shard_bytes", .bytes, "Documents by shard, including orphans.") { Double($0.bytes) },
            .gauge("queue", .seconds, "Work queued at a shard.") { $0.backlog.inSeconds },
            .gauge("utilisation", .ratio, "The share of the last interval in which a shard worked for loads.") {
                $0.busy
            },
        ])
}

/// What a dashboard shows of a shard in addition to its `ShardSample`.
struct ShardActivity: Sendable {
    let inserts: Int64
    let lag: ReplicationLag
    let diskShare: Double

    static let meter = Meter<ShardActivity>(
        by: "shard",
        [
            .gauge("shard_writes", .of("documents/s"), "Inserts by loads at a shard in the last interval.") {
                Double($0.inserts) / MetricStore.interval.inSeconds
            },
            .gauge("shard_lag", .seconds, "How far a shard's slowest secondary is behind.") { $0.lag.slowestSecondary },
            .gauge("shard_commit_lag", .seconds, "How far a shard's majority commit point is behind.") {
                $0.lag.majority
            },
            .gauge("shard_disk", .percent, "How full the disk of a shard's primary is.") { $0.diskShare * 100 },
        ])
}

/// The metrics sampled across all shards.
struct ShardTotals: Sendable {
    let disk: (total: Double, used: Double)
    let migrations: Int

    static let meter = Meter<ShardTotals>([
        .gauge("disk_total", .gigabytes, "Disk of all shards' primaries.") { $0.disk.total },
        .gauge("disk_used", .gigabytes, "Disk used on all shards' primaries.") { $0.disk.used },
        .gauge("migrations_active", .of("ranges"), "Ranges being migrated.") { Double($0.migrations) },
    ])
}

extension Platform {
    mutating func sampleShards(_ cluster: Cluster) {
        let readings = cluster.shardReadings
        for reading in readings {
            hardware.observe(reading, model: rules.tierModel)
            sample(reading)
        }
        LoadRegistry.meter.sample(loads, at: now, into: &metrics)
        let totals = ShardTotals(disk: disks(readings), migrations: cluster.migrations.active.count)
        ShardTotals.meter.sample(totals, at: now, into: &metrics)
        sampleActivity(readings, in: cluster)
    }

    private mutating func sampleActivity(_ readings: [ShardReading], in cluster: Cluster) {
        if let p95 = loads.durations.percentile(95, from: now - MetricStore.interval) {
            metrics.append(Metric.batchP95, at: now, p95)
        }
        for shard in readings {
            let index = loads.queueIndex(shard.name)
            let activity = ShardActivity(
                inserts: loads.queues[index].inserts, lag: ReplicationLag(cluster[shard.id]),
                diskShare: usedGB(shard) / Double(hardware[shard.name].diskGB))
            loads.queues[index].inserts = 0
            ShardActivity.meter.sample(activity, shard.name, at: now, into: &metrics)
        }
    }

    private mutating func sample(_ shard: ShardReading) {
        let index = loads.queueIndex(shard.name)
        let done = loads.queues[index].queue.done(by: now)
        let busy = Double(done - loads.queues[index].sampled) / Double(MetricStore.interval)
        loads.queues[index].sampled = done
        let sample = ShardSample(
            chunks: Int(shard.chunks), bytes: shard.bytes, backlog: loads.queues[index].queue.backlog(at: now),
            busy: busy)
        ShardSample.meter.sample(sample, shard.name, at: now, into: &metrics)
    }

    /// Disk of all shards' primaries together, in GB.
    func disks(_ shards: [ShardReading]) -> (total: Double, used: Double) {
        shards.reduce(into: (0, 0)) { sum, reading in
            sum.total += Double(hardware[reading.name].diskGB)
            sum.used += usedGB(reading)
        }
    }
}
