import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// reshardCollection: redistributes a collection by another shard key, or with `forceRedistribution` by the same
    /// one.
    mutating func reshardCollection(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request,
            fields: [
                "key", "unique", "numInitialChunks", "collation", "zones", "forceRedistribution", "collectionUUID",
                "shardDistribution",
            ])
        let entry = try trackedCollection(arguments.namespace())
        let pattern = try ShardKeyPattern(arguments.require(arguments.document("key"), "key"))
        guard try arguments.bool("unique") != true else { throw .badValue("The unique field must be false") }
        try arguments.requireSimpleCollation(of: "reshardCollection")
        try IndexSpec(key: pattern.document).requireCollation(ofCollection: defaultCollation(of: entry.namespace))
        let zones = try reshardingZones(arguments, of: entry.namespace, pattern)
        let distribution = try shardDistribution(arguments, pattern)
        let redistributes = try arguments.bool("forceRedistribution") ?? false
        if let joined = try join(entry.namespace, pattern, .reshardCollection) { return .waiting(joined) }
        guard redistributes || entry.pattern != pattern else {
            return .reply(success(), latency: CommandCosts.catalogRead)
        }
        if let stored = firstShare(of: entry.namespace) {
            try ShardKeyIndexes(of: stored, for: pattern, unique: false).requireCompatibleUniqueIndexes()
        }
        let data = try ReshardedData(donors(of: entry.namespace), keyedBy: pattern)
        let points = try reshardingPoints(data, arguments, zones: zones, distribution)
        let chunks = chunks(at: points, of: pattern, zones: zones, distribution)
        try requireNoArrays(in: data, for: chunks)
        let shares = data.fractions(of: chunks)
        return .waiting(
            begin(.reshardCollection, entry.namespace, pattern, chunks, shares: shares, zones: zones, request))
    }

    /// moveCollection: moves an unsharded collection to another shard.
    mutating func moveCollection(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["toShard"])
        let name = try arguments.namespace()
        let to = try findShard(arguments.require(arguments.string("toShard"), "toShard"))
        try requireNotDraining(to)
        guard exists(name) else { throw .namespaceNotFound("Namespace \(name) not found") }
        guard !isSharded(name) else {
            throw .namespaceNotFound("MoveCollection can only be called on an unsharded collection.")
        }
        if let joined = try join(name, try Self.idPattern, .moveCollection) { return .waiting(joined) }
        guard donors(of: name).first?.shard != to else {
            return .reply(success(), latency: CommandCosts.catalogRead)
        }
        return .waiting(begin(.moveCollection, name, try Self.idPattern, try oneChunk(on: to), zones: [], request))
    }

    /// unshardCollection: moves all documents to one shard, by default the one with the least data.
    mutating func unshardCollection(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["toShard"])
        let given = try arguments.string("toShard")
        if let entry = catalog.collections[try arguments.namespace()], entry.unsplittable {
            guard
                try given.map({ text throws(CommandError) in try findShard(text) }).map(entry.chunks.shards.contains)
                    ?? true
            else {
                throw CommandError(
                    .namespaceNotSharded,
                    "Collection is already unsharded. Call moveCollection to move this collection to a different shard."
                )
            }
            return .reply(success(), latency: CommandCosts.metadata)
        }
        let entry = try trackedCollection(arguments.namespace())
        let least = activeShards.filter { !self[$0].isDraining }.min { self[$0].dataBytes < self[$1].dataBytes }
        let to = try given.map { text throws(CommandError) in try findShard(text) } ?? least ?? entry.chunks.shards[0]
        try requireNotDraining(to)
        if let joined = try join(entry.namespace, try Self.idPattern, .unshardCollection) { return .waiting(joined) }
        return .waiting(
            begin(.unshardCollection, entry.namespace, try Self.idPattern, try oneChunk(on: to), zones: [], request))
    }

    /// abortReshardCollection and its siblings: possible until the commit is decided.
    mutating func abortResharding(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let name = try CommandArguments(request, fields: []).namespace()
        guard let resharding, resharding.namespace == name else {
            throw CommandError(
                .noSuchReshardCollection, "Could not find resharding-related metadata that matches the given namespace")
        }
        guard resharding.phase != .committing else {
            throw CommandError(.reshardCollectionCommitted, "Can't abort resharding of \(name): its commit is decided")
        }
        apply(.abort(resharding.number))
        return .reply(success(), latency: CommandCosts.metadata)
    }

    /// commitReshardCollection: replies at once. The resharding then does not wait for the recipients to catch up.
    mutating func commitResharding(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let name = try CommandArguments(request, fields: []).namespace()
        guard let resharding, resharding.namespace == name else {
            throw CommandError(.noSuchReshardCollection, "Could not find in-progress resharding operation to commit")
        }
        apply(.commit(resharding.number))
        return .reply(success(), latency: CommandCosts.metadata)
    }

    /// Does nothing if that resharding has ended, or is committing.
    package mutating func apply(_ request: Resharding.Request) {
        guard let resharding, resharding.phase != .committing else { return }
        lastReshardingRequest = request
        switch request {
        case .abort(resharding.number): abort(resharding, CommandError(.reshardCollectionAborted, "aborted"))
        case .commit(resharding.number): self.resharding?.isCommitForced = true
        default: break
        }
    }

    private func trackedCollection(_ name: Namespace) throws(CommandError) -> CollectionEntry {
        try shardedCollection(name, else: .namespaceNotFound("Expected collection \(name) to be tracked"))
    }

    private static var idPattern: ShardKeyPattern {
        get throws(CommandError) { try ShardKeyPattern(["_id": 1]) }
    }

    private mutating func begin(
        _ provenance: Resharding.Provenance, _ name: Namespace, _ pattern: ShardKeyPattern, _ chunks: ChunkMap,
        shares: [Double] = [1], zones: [ZoneRange], _ request: CommandRequest
    ) -> OperationID {
        let operation = operations.open(.resharding)
        let number = nextResharding
        nextResharding &+= 1
        begin(
            Resharding(
                number: number, namespace: name, provenance: provenance,
                generation: catalog.collections[name]?.generation, pattern: pattern, chunks: chunks, shares: shares,
                zones: zones,
                uuid: newUUID(), command: request.document, operation: operation, startedAt: now, phaseBegan: now))
        return operation
    }

    /// A repeated command waits for the running operation; any other is refused.
    private mutating func join(
        _ name: Namespace, _ pattern: ShardKeyPattern, _ provenance: Resharding.Provenance
    ) throws(CommandError) -> OperationID? {
        guard let resharding else {
            if let migration = migrations.active.first(where: { $0.namespace == name }) {
                throw conflict(on: migration.from, with: migration)
            }
            return nil
        }
        guard resharding.namespace == name, resharding.pattern == pattern, resharding.provenance == provenance else {
            throw .conflictingOperationInProgress(
                "Only one resharding operation is allowed to be active at a time, aborting resharding op for \(name)")
        }
        let operation = operations.open(.resharding)
        self.resharding?.waiting.append(operation)
        return operation
    }
}
