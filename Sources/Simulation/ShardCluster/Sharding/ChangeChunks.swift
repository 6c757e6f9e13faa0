import BSON
import QueryLanguage

extension Cluster {
    /// - Throws: NamespaceNotFound (26) if the database does not exist, NamespaceNotSharded (118).
    func shardedCollection(_ name: Namespace) throws(CommandError) -> CollectionEntry {
        try shardedCollection(
            name, else: CommandError(.namespaceNotSharded, "Expected collection \(name) to be sharded"))
    }

    /// Like `shardedCollection(_:)`, but throws the given error for a collection that is not sharded.
    func shardedCollection(_ name: Namespace, else error: CommandError) throws(CommandError) -> CollectionEntry {
        if let entry = catalog.collections[name], !entry.unsplittable { return entry }
        guard catalog.database(name.database) != nil else {
            throw .namespaceNotFound("database \(name.database) not found")
        }
        throw error
    }

    /// Changes a collection's chunks in the catalog; `body` gets a function that creates ids for new chunks.
    mutating func changeChunks(of name: Namespace, _ body: (inout ChunkMap, () -> ObjectID) -> Void) {
        var clock = clock
        let moment = now
        _ = catalog.collections.update(name) { entry in
            entry.change { chunks in body(&chunks) { clock.objectID(at: moment) } }
        }
        self.clock = clock
    }

    /// Splits a chunk at ascending points inside it, with the server's "split" or "multi-split" entries in the changelog.
    mutating func split(_ index: Int, of name: Namespace, at points: [KeyBound]) {
        guard let before = catalog.collections[name]?.chunks.chunks[index] else { return }
        changeChunks(of: name) { chunks, newID in chunks.split(index, at: points, newID: newID) }
        guard let after = catalog.collections[name]?.chunks.chunks, !points.isEmpty else { return }
        let parts = after[index...(index + points.count)]
        for (number, part) in parts.enumerated() where parts.count > 2 {
            logConfigChange(
                "multi-split", name.text,
                details: [
                    "before": .document(logged(before)), "number": .integer(number + 1), "of": .integer(parts.count),
                    "chunk": .document(logged(part)),
                ])
        }
        if parts.count == 2 {
            logConfigChange(
                "split", name.text,
                details: [
                    "before": .document(logged(before)), "left": .document(logged(after[index])),
                    "right": .document(logged(after[index + 1])),
                ])
        }
    }

    /// Merges adjacent chunks of one shard, with an entry in the changelog.
    mutating func merge(_ run: ClosedRange<Int>, of name: Namespace, what: String) {
        guard let chunks = catalog.collections[name]?.chunks.chunks, chunks.indices.contains(run.upperBound) else {
            return
        }
        let version = catalog.collections[name]?.chunks.version ?? .none
        changeChunks(of: name) { chunks, _ in chunks.merge(run) }
        let merged = catalog.collections[name]?.chunks.version ?? .none
        logConfigChange(
            what, name.text,
            details: [
                "merged": .array(chunks[run].map { .document(logged($0)) }),
                "prevShardVersion": .timestamp(version.timestamp), "mergedVersion": .timestamp(merged.timestamp),
                "owningShard": .string(self[chunks[run.lowerBound].shard].name),
            ])
    }

    /// Splits the chunk that contains a range too large to move, so that the rest of the chunk can move. A chunk that
    /// can't be split is marked as jumbo.
    mutating func splitOrMarkJumbo(_ range: ShardKeyRange, of entry: CollectionEntry) {
        let index = entry.chunks.index(containing: range.min.key)
        let chunk = entry.chunks.chunks[index]
        let end = upperEnd(from: chunk.min, in: chunk, of: entry)
        if end < chunk.max {
            split(index, of: entry.namespace, at: [end])
        } else {
            changeChunks(of: entry.namespace) { chunks, _ in chunks.setJumbo(index, true) }
        }
    }

    private func logged(_ chunk: Chunk) -> BSONDocument {
        [
            "min": .document(chunk.min.document), "max": .document(chunk.max.document),
            "lastmod": .timestamp(chunk.version.timestamp),
        ]
    }
}
