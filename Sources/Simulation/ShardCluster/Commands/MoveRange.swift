import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// moveRange: the range from `min`, up to `max`, or between both, within one chunk.
    mutating func moveRange(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request, fields: ["toShard", "min", "max", "forceJumbo", "waitForDelete", "secondaryThrottle"])
        let name = try arguments.namespace()
        let entry = try shardedCollection(name, else: .namespaceNotFound("collection \(name) not found"))
        let to = try recipient(arguments.require(arguments.string("toShard"), "toShard")) {
            "Could not find destination shard :: caused by :: Shard \($0) not found"
        }
        let forceJumbo = try arguments.bool("forceJumbo") ?? false
        let min = try bound(arguments.document("min"), of: entry)
        let max = try bound(arguments.document("max"), of: entry)
        let (range, from) = try rangeToMove(min: min, max: max, of: entry)
        if from != to { try requireMovable(range, of: entry, on: from) }
        let waits = try arguments.strictBool("waitForDelete") ?? false
        let reply = Migration.Reply(hasDuration: false, waitsForDelete: waits)
        return try move(range, of: entry, from: from, to: to, forceJumbo: forceJumbo, reply)
    }

    /// moveChunk: the chunk that contains a key, or has exactly the given bounds.
    mutating func moveChunk(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request,
            fields: [
                "find", "bounds", "to", "forceJumbo", "_secondaryThrottle", "secondaryThrottle", "_waitForDelete",
                "waitForDelete",
            ])
        let entry = try shardedCollection(arguments.namespace())
        let to = try recipient(arguments.require(arguments.string("to"), "to")) { _ in
            "moveChunk destination shard does not exist"
        }
        let forceJumbo = try arguments.bool("forceJumbo") ?? false
        let chunk = entry.chunks.chunks[try chunkIndex(arguments, of: entry, for: .moveChunk)]
        let reply = Migration.Reply(hasDuration: true, waitsForDelete: try moveChunkWaitsForDelete(arguments))
        return try move(chunk.range, of: entry, from: chunk.shard, to: to, forceJumbo: forceJumbo, reply)
    }

    private func moveChunkWaitsForDelete(_ arguments: CommandArguments) throws(CommandError) -> Bool {
        var waits = false
        for field in ["_waitForDelete", "waitForDelete"] {
            guard let value = arguments[field] else { continue }
            guard let flag = value.bool else {
                throw .typeMismatch("Field '\(field)' should be a boolean value, but found: \(value.typeName)")
            }
            waits = waits || flag
        }
        return waits
    }

    private mutating func move(
        _ range: ShardKeyRange, of entry: CollectionEntry, from: ShardID, to: ShardID, forceJumbo: Bool,
        _ reply: Migration.Reply
    ) throws(CommandError) -> CommandOutcome {
        guard from != to else {
            return .reply(success(reply.hasDuration ? ["millis": 0] : [:]), latency: CommandCosts.catalogRead)
        }
        let operation = operations.reserve()
        let migration = try startMigration(
            of: range, in: entry, from: from, to: to, by: .command(operation, reply),
            forceJumbo: forceJumbo)
        operations.open(.moving(migration), as: operation)
        return .waiting(operation)
    }

    private func recipient(_ text: String, _ unknown: (String) -> String) throws(CommandError) -> ShardID {
        guard let id = try? findShard(text) else { throw .shardNotFound(unknown(text)) }
        try requireNotDraining(id)
        return id
    }

    private func bound(_ given: BSONDocument?, of entry: CollectionEntry) throws(CommandError) -> KeyBound? {
        guard let given else { return nil }
        return try entry.pattern.bound(given)
    }

    /// The range to move and its shard. A missing bound is one range size from the given one, or the chunk's own bound.
    private func rangeToMove(
        min: KeyBound?, max: KeyBound?, of entry: CollectionEntry
    ) throws(CommandError) -> (ShardKeyRange, ShardID) {
        let chunk: Chunk
        let range: ShardKeyRange
        if let min {
            chunk = entry.chunks.chunks[entry.chunks.index(containing: min.key)]
            range = ShardKeyRange(min: min, max: max ?? upperEnd(from: min, in: chunk, of: entry))
        } else if let max {
            chunk = chunkEnding(at: max, of: entry)
            range = ShardKeyRange(min: lowerEnd(to: max, in: chunk, of: entry), max: max)
        } else {
            throw .invalidOptions("Missing required parameter 'min' or 'max'")
        }
        guard range.min < range.max else { throw .badValue("min must be less than max: \(text(range))") }
        guard chunk.range.contains(range) else {
            throw staleConfig(
                "Range with bounds \(text(range)) is not contained within a chunk owned by this shard.", of: entry,
                on: chunk.shard
            ).inside("Command request failed on source shard.")
        }
        return (range, chunk.shard)
    }

    /// The chunk that ends at this bound, else the one that contains it.
    private func chunkEnding(at max: KeyBound, of entry: CollectionEntry) -> Chunk {
        let index = entry.chunks.index(containing: max.key)
        let chunk = entry.chunks.chunks[index]
        return chunk.min == max && index > 0 ? entry.chunks.chunks[index - 1] : chunk
    }
}
