import BSON
package import QueryLanguage
package import ShardStorage
import SimKernel

/// Collections whose documents are a sample of a larger one.
extension Cluster {
    /// Lets the documents of a collection stand for `sizeBytes`, until it is dropped.
    ///
    /// - Throws: BadValue (2) if the collection is empty or larger than that, or has generated documents.
    package mutating func weigh(_ name: Namespace, as sizeBytes: Int64) throws(CommandError) {
        var sizes: [Int] = []
        for (_, stored) in donors(of: name) {
            guard stored.bulkCount == 0 else {
                throw .badValue("\(name) has documents of a load, so it is not a sample")
            }
            try stored.forEach(.collectionScan) { (_, document) throws(CommandError) in
                sizes.append(document.bytes.count)
                return true
            }
        }
        guard !sizes.isEmpty, sizes.reduce(0, +) <= sizeBytes else {
            throw .badValue("\(name) must have documents, and be smaller than the size that it stands for")
        }
        let weight = SampleWeight(documentSizes: sizes, standingFor: sizeBytes)
        for shard in activeShards { _ = shards[shard.slot].collections.update(name) { $0.weight = weight } }
    }

    package func weight(of name: Namespace) -> SampleWeight {
        for slot in shards.indices where shards[slot].state.isPresent || running.independentSet == ShardID(slot) {
            if let weight = shards[slot].history.collections.read(name, { $0.weight }) { return weight }
        }
        return SampleWeight()
    }

    /// - Throws: IllegalOperation (20) for a weighted collection.
    package func requireInsertable(_ name: Namespace) throws(CommandError) {
        if weight(of: name).isSample { try firstShare(of: name)?.requireInsertable() }
    }

    /// The documents of all shards, without orphans.
    func weightedTotals(of name: Namespace) -> DocumentTotals {
        weight(of: name).scaled(owners(of: name).reduce(DocumentTotals()) { $0 + ownedTotals(of: name, on: $1) })
    }

    /// The configured chunk size, unless the collection's sample is too small for it.
    package func rangeSizeBytes(of entry: CollectionEntry) -> Int64 {
        max(catalog.rangeSizeBytes(entry), weight(of: entry.namespace).minRangeBytes)
    }

    /// The weighted size of the chunks that are marked as jumbo.
    package func jumboBytes(of name: Namespace) -> Int64 {
        guard let entry = catalog.collections[name] else { return 0 }
        let jumbos = entry.chunks.chunks.filter(\.jumbo)
        return weight(of: name).scaled(
            jumbos.reduce(Int64(0)) { $0 + share(of: $1.range, in: entry, on: $1.shard).bytes })
    }

    /// How long a shard takes to receive documents of this weighted size.
    func cloneTime(of totals: DocumentTotals) -> Micros {
        MigrationTimes.clone(documents: totals.count, bytes: totals.bytes, bytesPerSecond: copyBytesPerSecond)
    }

    /// How long a migration clones these stored documents. A coarser range takes as long as the migrations that it
    /// stands for.
    func cloneTime(ofRange stored: DocumentTotals, in entry: CollectionEntry) -> Micros {
        let weight = weight(of: entry.namespace)
        let totals = weight.scaled(stored)
        let chunkSize = catalog.rangeSizeBytes(entry)
        guard weight.minRangeBytes > chunkSize else { return cloneTime(of: totals) }
        let others = max(0, Double(totals.bytes) / Double(chunkSize) - 1)
        let overhead = MigrationTimes.overhead + span(.balancerMigrationsThrottlingMs, of: .config)
        return cloneTime(of: totals) + Micros(others * Double(overhead))
    }
}
