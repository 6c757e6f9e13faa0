import BSON
import QueryLanguage
import ShardCluster
import ShardStorage
import SimKernel

/// Where the keys of a load that only reads are, according to one routing table.
struct ReadRoutes: Sendable {
    let table: RoutingTable
    /// The fraction of the reads that each shard gets.
    let fractions: [String: Double]
}

/// The reads of batches.
extension Platform {
    /// Nil if the batch's reads follow its inserts, or if the database does not exist.
    mutating func readFractions(ofLoad index: Int, in cluster: Cluster) -> [String: Double]? {
        let specification = loads.loads[index].specification
        guard specification.inserts == 0 else { return nil }
        guard let table = cluster.routingTable(of: specification.namespace) else {
            return cluster.shards(holding: specification.namespace).first.map { [cluster.shards[$0.slot].name: 1] }
        }
        if let known = loads.loads[index].readRoutes, known.table === table { return known.fractions }
        let isGrowing = if case .growing = specification.keys { true } else { false }
        let count: Int64 = isGrowing ? 20 : 1_000
        var fractions: [String: Double] = [:]
        for part in readKeys(of: specification, count: count) {
            for rank in 0..<part.count {
                let matcher = try? Matcher(part.filter(at: (Double(rank) + 0.5) / Double(part.count)))
                for shard in cluster.shards(holding: specification.namespace, matching: matcher) {
                    fractions[cluster.shards[shard.slot].name, default: 0] += 1
                }
            }
        }
        WorkMeter.spend(2 * Int(count))
        fractions = fractions.mapValues { $0 / Double(count) }
        if !isGrowing { loads.loads[index].readRoutes = ReadRoutes(table: table, fractions: fractions) }
        return fractions
    }

    func countReads(
        of specification: LoadSpecification, _ shares: BatchShares, on shards: [ShardReading], _ cluster: inout Cluster
    ) {
        let (name, reads) = (specification.namespace, specification.batch - specification.inserts)
        guard reads > 0 else { return }
        var chance = Generator(seed: UInt64(truncatingIfNeeded: now))
        cluster.countRoutedLoadReads(Int(reads), of: name) { drawFilter(of: specification, &chance) }
        var rest = chance.unit()
        for reading in shards {
            rest += Double(reads) * shares.fraction(of: reading, among: shards)
            let count = Int(rest)
            rest -= Double(count)
            guard count > 0, let shard = cluster.shardID(named: reading.name) else { continue }
            let index = cluster.index(startingWith: specification.keys.field, of: name, on: shard)
            cluster.countLoadReads(count, on: shard, keys: index == nil ? 0 : count, documents: count)
            if let index { cluster.countLoadReads(count, ofIndex: index.name, of: name, on: shard) }
        }
    }

    func drawFilter(of specification: LoadSpecification, _ chance: inout Generator) -> BSONDocument {
        let part = chance.draw(from: readKeys(of: specification, count: 200)) { Double($0.count) }
        return part?.filter(at: chance.unit()) ?? [:]
    }

    /// Of growing keys, the newest are read.
    private func readKeys(of specification: LoadSpecification, count: Int64) -> [BulkBatch] {
        specification.keys.batches(count: count, firstNumber: max(0, loads.nextNumber - count), padBytes: 0)
    }
}

extension BulkBatch {
    /// A filter for the key at a position from 0 to 1.
    fileprivate func filter(at position: Double) -> BSONDocument {
        [field: .int64(low &+ Int64(Double(width) * position))]
    }
}
