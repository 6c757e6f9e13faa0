import ShardCluster
import SimKernel

/// A batch's latency: the client's and router's work, the wait in each shard's queue, and the slowest shard of each
/// sub-insert.
extension Platform {
    mutating func latency(
        of specification: LoadSpecification, _ concern: WriteConcern, load: Int, shares: BatchShares,
        shards: [ShardReading], primariesAnswer: Bool
    ) -> Micros {
        let host = loads.loads[load].host
        let commands = (specification.batch + ServiceModel.subInsert - 1) / ServiceModel.subInsert
        let rounds = Int(min(commands, 10))
        let batchDeviation = generator.lognormal(deviation: ServiceModel.batchDeviation)
        var slowest = Array(repeating: 0.0, count: rounds)
        var wait: Micros = 0
        for shard in shards {
            let fraction = shares.fraction(of: shard, among: shards)
            guard fraction > 0 else { continue }
            let mean = batchDeviation * seconds(of: specification, fraction: fraction, on: shard) / Double(rounds)
            var total = 0.0
            for round in 0..<rounds {
                let work = mean * generator.lognormal(deviation: ServiceModel.stragglerDeviation)
                slowest[round] = max(slowest[round], work)
                total += work
            }
            let queueIndex = loads.queueIndex(shard.name)
            loads.queues[queueIndex].inserts += shares.count(on: shard.name)
            wait = max(wait, loads.queues[queueIndex].accept(batchOf: load, service: .seconds(total), at: now))
        }
        var roundTrip = host.roundTripSeconds
        if primariesAnswer { roundTrip -= ServiceModel.majoritySeconds }
        let making = host.seconds(toBuild: specification.batch)
        if concern.isUnacknowledged { return max(1, .seconds(making)) }
        let client = making + Double(commands) * roundTrip
        return max(1, wait + .seconds(client + slowest.reduce(0, +)))
    }

    /// A shard's mean service time for its share of a batch.
    private func seconds(of specification: LoadSpecification, fraction: Double, on shard: ShardReading) -> Double {
        let volume = hardware[shard.name]
        let inserts = Double(specification.inserts) * fraction
        let reads = Double(specification.batch - specification.inserts) * fraction
        let length = ServiceModel.length(documentBytes: Double(specification.documentBytes))
        let rate = ServiceModel.insertRate(shard.tier, documents: shard.documents)
        let processing = (inserts + reads * ServiceModel.readCost) * length / rate
        let set = WorkingSet(documents: shard.documents, dataBytes: shard.bytes, reads: reads > 0)
        let cacheBytes = totalCacheBytes(of: shard.tier)
        let reading = set.pageReads(operations: inserts + reads, cacheBytes: cacheBytes) / Double(volume.iops)
        let seconds = (processing + reading) * (shard.migrating ? ServiceModel.migrationSlowdown : 1)
        // While queries run, the maintenance work is already in the shard's queue.
        guard shard.hasMaintenance, !runsQueries else { return seconds }
        return seconds / (1 - ServiceModel.maintenanceShare)
    }
}

/// How many of a batch's documents each shard got.
struct BatchShares {
    private(set) var counts: [(shard: String, count: Int64)] = []
    /// Where the reads of a batch without inserts go.
    var readFractions: [String: Double]?

    mutating func add(_ count: Int64, to shard: String) {
        if let index = counts.firstIndex(where: { $0.shard == shard }) {
            counts[index].count += count
        } else {
            counts.reserveCapacity(4)
            counts.append((shard, count))
        }
    }

    var total: Int64 { counts.reduce(0) { $0 + $1.count } }

    func count(on shard: String) -> Int64 { counts.first { $0.shard == shard }?.count ?? 0 }

    /// A shard's fraction of the batch. Without inserts or `readFractions`, it is divided by the shards' document counts.
    func fraction(of shard: ShardReading, among shards: [ShardReading]) -> Double {
        if let readFractions { return readFractions[shard.name] ?? 0 }
        guard total == 0 else { return Double(count(on: shard.name)) / Double(total) }
        let documents = shards.reduce(0) { $0 + $1.documents }
        return documents == 0 ? 1 / Double(max(shards.count, 1)) : Double(shard.documents) / Double(documents)
    }
}
