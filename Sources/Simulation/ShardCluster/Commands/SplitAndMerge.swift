import BSON
import QueryLanguage
import ShardStorage

extension Cluster {
    /// split: at the median of a chunk's data (`find`, `bounds`), or at a key (`middle`).
    mutating func splitChunk(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["find", "bounds", "middle"])
        let entry = try shardedCollection(arguments.namespace())
        let index: Int
        let point: KeyBound
        if let middle = try ChunkChoice.split.document("middle", arguments) {
            for other in ["find", "bounds"] where arguments[other] != nil {
                throw .withoutCode("cannot specify \(other) and middle together")
            }
            guard let bound = try? entry.pattern.bound(entry.pattern.ordered(middle)), !bound.hasArray else {
                throw .withoutCode(
                    "new split key \(middle.serverText) is not valid for shard key pattern "
                        + entry.pattern.document.serverText)
            }
            point = bound
            index = entry.chunks.index(containing: point.key)
        } else {
            index = try chunkIndex(arguments, of: entry, for: .split)
            point = try median(of: entry.chunks.chunks[index], of: entry)
        }
        let chunk = entry.chunks.chunks[index]
        guard chunk.min < point, point < chunk.max else {
            throw .withoutCode(
                "new split key \(point.document.serverText) is a boundary key of existing chunk "
                    + "[\(chunk.min.document.serverText),\(chunk.max.document.serverText))")
        }
        if arguments["middle"] != nil { try requireSplitPoint(point, in: chunk, of: entry.pattern) }
        try requireNoMigration(of: chunk.range, in: entry.namespace)
        split(index, of: entry.namespace, at: [point])
        return .reply(success(), latency: CommandCosts.splitOrMerge)
    }

    /// mergeChunks: merges all chunks between two bounds, which must be on one shard.
    mutating func mergeChunks(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["bounds"])
        let entry = try shardedCollection(arguments.namespace())
        let range = try rangeToMerge(arguments, of: entry)
        let run = try chunks(filling: range, of: entry)
        try requireNoMigration(of: range, in: entry.namespace)
        if run.count > 1 { merge(run, of: entry.namespace, what: "merge") }
        return .reply(success(), latency: CommandCosts.splitOrMerge)
    }

    private func rangeToMerge(
        _ arguments: CommandArguments, of entry: CollectionEntry
    ) throws(CommandError) -> ShardKeyRange {
        guard let given = arguments["bounds"] else { throw .withoutCode("no bounds were specified") }
        guard let bounds = given.array else {
            throw .withoutCode(
                "wrong type for 'bounds' field, expected vector array, found bounds: \(given.serverText)")
        }
        guard bounds.count == 2 else { throw .withoutCode("only a min and max bound may be specified") }
        for (place, bound) in bounds.enumerated() where bound.document == nil {
            throw .withoutCode(
                "error parsing element \(place) of field bounds :: caused by :: wrong type for '\(place)' field, expected "
                    + "object, found \(place): \(bound.serverText)")
        }
        guard let range = entry.pattern.range(bounds) else { throw .withoutCode(entry.pattern.invalidBounds(bounds)) }
        guard range.min < range.max else {
            throw CommandError(.unknownError, "the specified max bound must be greater than the specified min bound")
        }
        return range
    }

    /// The chunks that fill a range, all of them on the shard that owns its beginning.
    ///
    /// - Throws: StaleConfig (13388).
    private func chunks(
        filling range: ShardKeyRange, of entry: CollectionEntry
    ) throws(CommandError) -> ClosedRange<Int> {
        let chunks = entry.chunks.chunks
        let first = chunks.index(containing: range.min.key)
        let owner = chunks[first].shard
        var last = first
        while chunks[last].shard == owner, chunks[last].max < range.max { last += 1 }
        guard chunks[first].min == range.min, chunks[last].shard == owner else {
            throw staleConfig("Range with bounds \(text(range)) is not owned by this shard.", of: entry, on: owner)
        }
        guard chunks[last].max == range.max else {
            throw staleConfig(
                "Shard does not contain a sequence of chunks that exactly fills the range \(text(range))", of: entry,
                on: owner)
        }
        return first...last
    }

    func staleConfig(_ message: String, of entry: CollectionEntry, on shard: ShardID) -> CommandError {
        CommandError(
            .staleConfig, message, extra: ["ns": .string(entry.namespace.text), "shardId": .string(self[shard].name)])
    }

    /// mergeAllChunksOnShard: merges immediately what the AutoMerger would merge on a shard.
    mutating func mergeAllChunksOnShard(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["shard", "maxNumberOfChunksToMerge"])
        let entry = try shardedCollection(arguments.namespace())
        let shard = try findShard(arguments.require(arguments.string("shard"), "shard"))
        let most = Int(clamping: try arguments.integer("maxNumberOfChunksToMerge") ?? .max)
        guard most > 1 else {
            throw .badValue("BSON field 'maxNumberOfChunksToMerge' value must be > 1, actual value '\(most)'")
        }
        let moving = migrations.active.first { $0.namespace == entry.namespace && ($0.from == shard || $0.to == shard) }
        if let moving { throw conflict(on: shard, with: moving) }
        var left = most
        var runs: [ClosedRange<Int>] = []
        for run in mergeableRuns(of: entry, before: mergeHorizon)
        where entry.chunks.chunks[run.lowerBound].shard == shard {
            let count = min(left, run.count)
            guard count > 1 else { continue }
            runs.append(run.lowerBound...(run.lowerBound + count - 1))
            left -= count
        }
        for run in runs.reversed() { merge(run, of: entry.namespace, what: "mergeAllChunksOnShard") }
        return .reply(success(), latency: CommandCosts.splitOrMerge)
    }

    /// clearJumboFlag: lets the balancer try a chunk again.
    mutating func clearJumboFlag(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["find", "bounds"])
        let entry = try shardedCollection(arguments.namespace())
        let index = try chunkIndex(arguments, of: entry, for: .clearJumboFlag)
        changeChunks(of: entry.namespace) { chunks, _ in chunks.setJumbo(index, false) }
        return .reply(success(), latency: CommandCosts.metadata)
    }

    /// - Throws: InvalidOptions (72) for an empty collection, CannotSplit (87) if all documents have one shard key.
    private func median(of chunk: Chunk, of entry: CollectionEntry) throws(CommandError) -> KeyBound {
        guard self[chunk.shard].collections[entry.namespace]?.count ?? 0 > 0 else {
            throw .invalidOptions("cannot use split with find or bounds option on an empty collection")
        }
        guard let median = splits(of: chunk.range, in: entry, on: chunk.shard)?.median() else {
            throw CommandError(.cannotSplit, "Unable to find median in chunk because chunk is indivisible.")
        }
        return median
    }

    /// Splits and merges do not wait for migrations: they are refused while the range moves.
    private func requireNoMigration(of range: ShardKeyRange, in name: Namespace) throws(CommandError) {
        let other = migrations.active.first { $0.namespace == name && $0.range.overlaps(range) }
        if let other { throw conflict(on: other.from, with: other) }
        if resharding?.namespace == name {
            throw .conflictingOperationInProgress("Collection \(name) is undergoing changes, its chunks can't change")
        }
    }
}
