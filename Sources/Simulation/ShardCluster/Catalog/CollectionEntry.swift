package import BSON

/// A document of config.collections, with the collection's chunks.
///
/// ```js
/// { _id: "shop.orders", lastmodEpoch: ObjectId("…"), lastmod: ISODate("2026-01-01T00:00:05Z"),
///   timestamp: Timestamp(1767225605, 2), uuid: UUID("…"), key: { region: 1, _id: 1 }, unique: false, noBalance: false }
/// ```
package struct CollectionEntry: Sendable {
    package let namespace: Namespace
    package let uuid: BSONBinary
    package let pattern: ShardKeyPattern
    package let unique: Bool
    package let generation: CollectionGeneration
    /// configureCollectionBalancing's `chunkSize`, in bytes.
    package var maxChunkSizeBytes: Int64?
    /// An unsharded collection that moveCollection or unshardCollection has placed away from its database's primary shard. It
    /// has one chunk, which is never split or balanced.
    package var unsplittable = false
    package var noBalance = false
    package var enableAutoMerge = true
    /// The phase of configureCollectionBalancing's `defragmentCollection`; nil if none is running.
    package var defragmentation: Defragmentation?
    package private(set) var chunks: ChunkMap
    /// The current routing table, which routers cache.
    package private(set) var table: RoutingTable

    package init(
        namespace: Namespace, uuid: BSONBinary, pattern: ShardKeyPattern, unique: Bool,
        generation: CollectionGeneration, chunks: ChunkMap
    ) {
        self.namespace = namespace
        self.uuid = uuid
        self.pattern = pattern
        self.unique = unique
        self.generation = generation
        self.chunks = chunks
        table = RoutingTable(namespace: namespace, pattern: pattern, generation: generation, chunks: chunks)
    }

    /// The violated invariants of its chunk map, which must cover the whole key space.
    var violations: [String] {
        var faults = chunks.violations
        if chunks.chunks.first?.min != pattern.globalMin || chunks.chunks.last?.max != pattern.globalMax {
            faults.append("the chunks do not reach from MinKey to MaxKey")
        }
        if table.chunks != chunks { faults.append("its routing table is outdated") }
        return faults.map { "\(namespace): \($0)" }
    }

    /// Changes the chunks and creates a new routing table.
    package mutating func change(_ body: (inout ChunkMap) -> Void) {
        body(&chunks)
        table = RoutingTable(namespace: namespace, pattern: pattern, generation: generation, chunks: chunks)
    }
}

extension CollectionEntry {
    /// Keeps the settings of the entry that this one replaces.
    mutating func keepBalancing(of old: CollectionEntry) {
        maxChunkSizeBytes = old.maxChunkSizeBytes
        noBalance = old.noBalance
        enableAutoMerge = old.enableAutoMerge
        defragmentation = old.defragmentation
    }
}
