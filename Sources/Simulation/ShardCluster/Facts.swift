package import BSON
package import QueryLanguage
package import ShardStorage
package import SimKernel

/// A summary of a shard.
package struct ShardFacts: Sendable, Hashable {
    package let id: ShardID
    package let name: String
    /// "set/host,host".
    package let host: String
    package let tier: String
    /// Where all members are, if the lab placed the shard.
    package let region: String?
    package let isDraining: Bool
    package let joinedAt: Micros
    package let chunks: Int
    /// Owned documents, of sharded and unsharded collections.
    package let documents: Int
    package let bytes: Int64
}

/// A chunk and the size of its data.
package struct ChunkFacts: Sendable, Hashable {
    package let min: BSONDocument
    package let max: BSONDocument
    package let shard: String
    package let documents: Int
    package let bytes: Int64
    package let jumbo: Bool
}

extension Cluster {
    /// The names of the active shards, in the order in which they were added.
    package var shardNames: [String] { activeShards.map { self[$0].name } }

    package var shardFacts: [ShardFacts] { activeShards.map(facts) }

    package func shardFacts(_ name: String) -> ShardFacts? { shardID(named: name).map(facts) }

    /// O(collections), independent of documents and chunks.
    private func facts(_ id: ShardID) -> ShardFacts {
        let shard = self[id]
        let stored = shard.collections.reduce(DocumentTotals()) { $0 + $1.1.weightedTotals }
        let orphans = shard.orphans.reduce(DocumentTotals()) { sum, range in
            sum + weight(of: range.namespace).scaled(DocumentTotals(count: range.documents, bytes: range.bytes))
        }
        return ShardFacts(
            id: id, name: shard.name, host: shard.replicaSet.connectionString, tier: shard.replicaSet.tier,
            region: topology.shardRegions[shard.replicaSet.name],
            isDraining: shard.isDraining, joinedAt: shard.joinedAt,
            chunks: catalog.collections.reduce(0) { $0 + $1.1.chunks.count(on: id) },
            documents: stored.count - orphans.count, bytes: stored.bytes - orphans.bytes)
    }

    /// The chunks of a sharded collection in key order; O(log n) each.
    ///
    /// - Throws: NamespaceNotSharded (118).
    package func chunkFacts(_ name: Namespace) throws(CommandError) -> [ChunkFacts] {
        let entry = try shardedCollection(name)
        let weight = weight(of: name)
        return entry.chunks.chunks.map { chunk in
            let share = weight.scaled(share(of: chunk.range, in: entry, on: chunk.shard))
            return ChunkFacts(
                min: chunk.min.document, max: chunk.max.document, shard: self[chunk.shard].name,
                documents: share.count, bytes: share.bytes, jumbo: chunk.jumbo)
        }
    }

    /// Stored documents of a namespace that a shard owns, without orphans; O(orphaned ranges).
    package func ownedTotals(of name: Namespace, on shard: ShardID) -> DocumentTotals {
        let stored = shards[shard.slot].collections.read(name) { DocumentTotals(count: $0.count, bytes: $0.dataBytes) }
        var owned = stored ?? DocumentTotals()
        for orphan in shards[shard.slot].orphans where orphan.namespace == name {
            owned.count -= orphan.documents
            owned.bytes -= orphan.bytes
        }
        return owned
    }
}
