import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// Begins a resharding; events then run its phases.
    mutating func begin(_ resharding: Resharding) {
        self.resharding = resharding
        riskHistory.noteStart(of: resharding, from: routingTable(of: resharding.namespace))
        logConfigChange(
            "\(resharding.provenance.rawValue).start", resharding.namespace.text,
            details: [
                "shardKey": .document(resharding.pattern.document),
                "numChunks": .integer(resharding.chunks.chunks.count),
            ])
        events.schedule(.reshardingPhaseEnds(resharding.number), at: now + ReshardingTimes.initialize)
    }

    /// The shards that own documents of a collection, with their part of it without orphans.
    ///
    /// - Parameter keepingOrphans: Removing them takes time in proportion to their number.
    func donors(of name: Namespace, keepingOrphans: Bool = false) -> [(shard: ShardID, stored: StoredCollection)] {
        guard let entry = catalog.collections[name] else {
            guard let primary = catalog.database(name.database)?.primary, let stored = self[primary].collections[name]
            else { return [] }
            return [(primary, stored)]
        }
        return entry.chunks.shards.compactMap { shard in
            guard var stored = self[shard].collections[name] else { return nil }
            for orphan in self[shard].orphans where orphan.namespace == name && !keepingOrphans {
                stored.remove(orphan.range, of: entry.pattern)
            }
            return (shard, stored)
        }
    }

    /// The number of documents in a donor's part that are not orphans, counted in the shard key's index.
    private func countWithoutOrphans(_ stored: StoredCollection, on shard: ShardID, of name: Namespace) -> Int {
        guard let pattern = catalog.collections[name]?.pattern, let index = stored.keyIndex(for: pattern) else {
            return stored.count
        }
        let ranges = self[shard].orphans.filter { $0.namespace == name }.map { pattern.keyRange($0.range) }
        if stored.storedIndexes.contains(where: { $0.spec.isNamed(index) && $0.isMultikey }) {
            // Such an index has several entries for a document.
            var owned: StoredCollection = stored
            for orphan in self[shard].orphans where orphan.namespace == name { owned.remove(orphan.range, of: pattern) }
            return owned.count
        }
        return KeyRange.merged(ranges).reduce(stored.count) { $0 - stored.count(inShardKeyRange: $1, keyIndex: index) }
    }

    /// Ends the current phase and enters the next one. Waits while the config servers or a participating shard have no
    /// primary.
    mutating func endReshardingPhase(_ number: UInt32) {
        guard let resharding, resharding.number == number else { return }
        guard catalog.collections[resharding.namespace]?.generation == resharding.generation,
            exists(resharding.namespace)
        else {
            return abort(
                resharding,
                .namespaceNotFound("Collection \(resharding.namespace) was dropped or recreated during resharding")
            )
        }
        let name = resharding.namespace
        let parts = donors(of: name, keepingOrphans: true)
        let shards = parts.map(\.shard) + resharding.chunks.shards
        guard configCanCommit, shards.allSatisfy(shardCanCommit), areLinked(shards) else {
            return events.schedule(.reshardingPhaseEnds(number), at: now + ReshardingTimes.faultPollInterval)
        }
        let documents = parts.reduce(0) { $0 + countWithoutOrphans($1.stored, on: $1.shard, of: name) }
        switch resharding.phase {
        case .initializing:
            let all = weightedTotals(of: name)
            enter(.cloning(documents: all.count, bytes: all.bytes), cloneTime(of: all, in: resharding))
        case .cloning: enter(.buildingIndex, indexBuildTime(of: resharding))
        case .buildingIndex:
            enter(.applying(applied: documents), ReshardingTimes.apply)
        case .applying(let applied): apply(resharding, arrived: max(0, documents - applied), documents)
        case .blockingWrites: enter(.committing, ReshardingTimes.commit)
        case .committing: commit(resharding, donors(of: name))
        }
    }

    private mutating func enter(_ phase: Resharding.Phase, _ span: Micros) {
        guard let number = resharding?.number else { return }
        resharding?.phase = phase
        resharding?.phaseBegan = now
        events.schedule(.reshardingPhaseEnds(number), at: now + span)
    }

    /// All recipients clone at the same time, so the one with the largest share decides.
    func cloneTime(of all: DocumentTotals, in resharding: Resharding) -> Micros {
        cloneTime(of: all.part(resharding.shares.max() ?? 1))
    }

    func indexBuildTime(of resharding: Resharding) -> Micros {
        let indexes = max(1, firstShare(of: resharding.namespace)?.indexes.count ?? 1)
        let largest = weightedTotals(of: resharding.namespace).part(resharding.shares.max() ?? 1)
        return CommandCosts.indexBuild(documents: largest.count * indexes)
    }

    private mutating func apply(_ resharding: Resharding, arrived: Int, _ documents: Int) {
        let remaining = ReshardingTimes.applying(arrived)
        let isOldEnough = now - resharding.startedAt >= minimumDuration
        let threshold = span(.remainingReshardingOperationTimeThresholdMillis, of: .config)
        if isOldEnough, resharding.isCommitForced || remaining < threshold {
            enter(.blockingWrites, ReshardingTimes.blockWrites + remaining)
        } else {
            enter(.applying(applied: documents), max(ReshardingTimes.apply, remaining))
        }
    }

    /// The new collection replaces the old one.
    private mutating func commit(
        _ resharding: Resharding, _ donors: [(shard: ShardID, stored: StoredCollection)]
    ) {
        let name = resharding.namespace
        let shares: [(shard: ShardID, stored: StoredCollection)]
        do throws(CommandError) {
            let data = try ReshardedData(donors, keyedBy: resharding.pattern)
            try requireNoArrays(in: data, for: resharding.chunks)
            shares = try data.shares(of: resharding.chunks, uuid: resharding.uuid)
        } catch {
            return abort(resharding, error)
        }
        for shard in storingShards {
            let new = shares.first { $0.shard == shard }?.stored
            guard new != nil || self[shard].collections[name] != nil else { continue }
            shards[shard.slot].collections[name] = new
            shards[shard.slot].orphans.removeAll { $0.namespace == name }
            record(
                .command, in: name,
                BSONDocument([
                    (resharding.provenance.rawValue, .string(name.text)), ("uuid", .binary(resharding.uuid)),
                ]),
                on: shard)
        }
        catalog.zones.removeAll { $0.namespace == name }
        catalog.zones += resharding.zones
        catalog.zones.sort {
            $0.namespace != $1.namespace ? $0.namespace < $1.namespace : $0.range.min < $1.range.min
        }
        updateCatalog(resharding)
        answerCleanups()
        conclude(resharding, success())
    }

    /// Writes the collection's new catalog entry. An unsharded collection on its database's primary shard has none.
    private mutating func updateCatalog(_ resharding: Resharding) {
        let name = resharding.namespace
        let since = clock.tick(at: now)
        if let old = catalog.collections[name], resharding.provenance == .reshardCollection {
            let description: BSONDocument = [
                "reshardUUID": .binary(resharding.uuid), "shardKey": .document(resharding.pattern.document),
                "oldShardKey": .document(old.pattern.document), "unique": false,
            ]
            let event = DefinitionChange(kind: .reshardCollection, description: description, uuid: old.uuid.bytes)
            recordCatalogChange(event, of: name, at: since)
        }
        let owner = resharding.chunks.chunks.first?.shard
        guard !resharding.endsUnsharded || owner != catalog.database(name.database)?.primary else {
            catalog.collections[name] = nil
            return
        }
        let old = catalog.collections[name]
        var entry = CollectionEntry(
            namespace: name, uuid: resharding.uuid, pattern: resharding.pattern, unique: false,
            generation: CollectionGeneration(epoch: clock.objectID(at: now), timestamp: since),
            chunks: resharding.chunks
        )
        entry.unsplittable = resharding.endsUnsharded
        if let old { entry.keepBalancing(of: old) }
        catalog.collections[name] = entry
    }

    /// Aborts the running resharding if a shard whose disk is full is one of its recipients.
    package mutating func abortResharding(forFullDiskOf shard: ShardID) {
        guard let resharding, resharding.phase != .committing, resharding.chunks.shards.contains(shard) else { return }
        let error = CommandError(.outOfDiskSpace, "The disk has no room for its copy of \(resharding.namespace)")
        abort(resharding, error.inside("Recipient shard \(self[shard].name) reached an unrecoverable error"))
    }

    /// Ends a resharding without changing the collection.
    mutating func abort(_ resharding: Resharding, _ error: CommandError) {
        conclude(resharding, error.reply, error)
    }

    private mutating func conclude(_ resharding: Resharding, _ reply: BSONDocument, _ error: CommandError? = nil) {
        self.resharding = nil
        riskHistory.noteEndOfResharding(at: now)
        var details: BSONDocument = ["shardKey": .document(resharding.pattern.document)]
        if let error { details.append("errmsg", .string(error.message)) }
        logConfigChange(
            "\(resharding.provenance.rawValue).\(error == nil ? "end" : "error")", resharding.namespace.text,
            details: details)
        for operation in [resharding.operation] + resharding.waiting { answer(operation, reply) }
        retryAfterCriticalSection()
    }
}

/// How long resharding takes in virtual time. The phases and limits are the server's; the durations of short steps are
/// this model's (Docs/reference/Models.md).
enum ReshardingTimes {
    /// Sampling the new key, writing the coordinator's document, and creating the temporary collections.
    static let initialize: Micros = .milliseconds(1_000)
    /// One pass of applying writes that have arrived.
    static let apply: Micros = .milliseconds(500)
    /// Writes are blocked while the last ones are applied.
    static let blockWrites: Micros = .milliseconds(300)
    /// Reads are blocked too while the catalog changes and temporary collections are renamed.
    static let commit: Micros = .milliseconds(200)
    /// How often a resharding checks for a primary or the config servers that it waits for.
    static let faultPollInterval: Micros = .milliseconds(1_000)

    /// Applying writes takes as long as on a migration's recipient.
    static func applying(_ writes: Int) -> Micros {
        Micros(writes) * 1_000_000 / MigrationTimes.cloneDocumentsPerSecond
    }
}
