import BSON
import QueryLanguage

extension Cluster {
    /// refineCollectionShardKey: appends fields to the shard key. The chunks keep their documents and lose their
    /// jumbo flags.
    mutating func refineShardKey(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request, fields: ["key", "unique", "enforceUniquenessCheck", "collectionUUID"])
        let name = try arguments.namespace()
        let old = try shardedCollection(
            name,
            else: exists(name)
                ? CommandError(
                    .namespaceNotSharded, "Can't execute refineCollectionShardKey on unsharded collection \(name)")
                : .namespaceNotFound("RefineCollectionShardKey: collection \(name) does not exists"))
        let pattern = try ShardKeyPattern(arguments.require(arguments.document("key"), "key"))
        guard pattern != old.pattern else { return .reply(success(), latency: CommandCosts.catalogRead) }
        guard pattern.fields.starts(with: old.pattern.fields) else {
            throw .invalidOptions(
                "refineCollectionShardKey shard key \(pattern.document.serverText) does not extend the current shard key "
                    + old.pattern.document.serverText)
        }
        guard resharding?.namespace != name, !migrations.active.contains(where: { $0.namespace == name }) else {
            throw .conflictingOperationInProgress("Collection \(name) is undergoing changes")
        }
        for shard in old.chunks.shards {
            guard let stored = self[shard].collections[name] else { continue }
            try ShardKeyIndexes(of: stored, for: pattern, unique: old.unique).requireUsable(before: .refining)
        }
        refine(old, to: pattern)
        return .reply(success(), latency: CommandCosts.shardCollection)
    }

    /// Extends the bounds with MinKey, the last one with MaxKey. The collection gets a new epoch, so that routers
    /// refresh.
    private mutating func refine(_ old: CollectionEntry, to pattern: ShardKeyPattern) {
        let name = old.namespace
        func extended(_ range: ShardKeyRange) -> ShardKeyRange {
            ShardKeyRange(min: extended(range.min), max: extended(range.max))
        }
        func extended(_ bound: KeyBound) -> KeyBound {
            if bound == old.pattern.globalMax { return pattern.globalMax }
            return (try? pattern.bound(bound.document)) ?? bound
        }
        let details: BSONDocument = [
            "oldShardKey": .document(old.pattern.document), "newShardKey": .document(pattern.document),
        ]
        logConfigChange("refineCollectionShardKey.start", name.text, details: details)
        let chunks = old.chunks.chunks.map { chunk in
            var chunk = chunk
            chunk.range = extended(chunk.range)
            chunk.jumbo = false
            return chunk
        }
        var entry = CollectionEntry(
            namespace: name, uuid: old.uuid, pattern: pattern, unique: old.unique,
            generation: CollectionGeneration(epoch: clock.objectID(at: now), timestamp: clock.tick(at: now)),
            chunks: ChunkMap(chunks))
        entry.keepBalancing(of: old)
        catalog.collections[name] = entry
        let keys: BSONDocument = [
            "shardKey": .document(pattern.document), "oldShardKey": .document(old.pattern.document),
        ]
        recordCatalogChange(
            DefinitionChange(kind: .refineCollectionShardKey, description: keys, uuid: old.uuid.bytes), of: name,
            at: entry.generation.timestamp)
        catalog.zones = catalog.zones.map { zone in
            zone.namespace == name ? ZoneRange(namespace: name, range: extended(zone.range), zone: zone.zone) : zone
        }
        for slot in shards.indices {
            for (index, orphan) in shards[slot].orphans.enumerated() where orphan.namespace == name {
                shards[slot].orphans[index].range = extended(orphan.range)
            }
        }
        logConfigChange("refineCollectionShardKey.end", name.text, details: details)
    }
}
