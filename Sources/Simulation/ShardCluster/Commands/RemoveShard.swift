import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// removeShard: the first call starts draining, later ones return what remains, the last one removes the shard.
    mutating func removeShard(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let text = try CommandArguments(request, fields: []).subject()
        guard let id = shardID(named: text) else { throw .shardNotFound("Shard \(text) not found") }
        switch self[id].state {
        case .draining:
            try requireNoZoneDepends(on: id)
            let remaining = remaining(on: id)
            let done = remaining.chunks == 0 && remaining.databases.isEmpty && remaining.collections.isEmpty
            return done ? completeRemoval(of: id) : reply(ongoing: id, remaining)
        case .active, .removed, .unattached:
            return try startDraining(id)
        }
    }

    private mutating func startDraining(_ id: ShardID) throws(CommandError) -> CommandOutcome {
        guard activeShards.contains(where: { $0 != id && !self[$0].isDraining }) else {
            throw .illegalOperation("Operation not allowed because it would remove the last shard")
        }
        try requireNoZoneDepends(on: id)
        shards[id.slot].state = .draining(since: now)
        logConfigChange("removeShard.start", "", details: ["shard": .string(self[id].name)])
        let remaining = remaining(on: id)
        let reply: BSONDocument = [
            "msg": "draining started successfully", "state": "started", "shard": .string(self[id].name),
        ]
        return .reply(success(remaining.appended(to: reply)), latency: CommandCosts.removeShard)
    }

    private func requireNoZoneDepends(on id: ShardID) throws(CommandError) {
        guard let zone = self[id].zones.first(where: { zoneDepends($0, on: id) }) else { return }
        throw CommandError(
            .zoneStillInUse,
            "Operation not allowed because it would remove the only shard for zone \(zone) which has a chunk "
                + "range is associated with it")
    }

    private func reply(ongoing id: ShardID, _ remaining: Remaining) -> CommandOutcome {
        let counts: BSONDocument = [
            "chunks": .int64(Int64(remaining.chunks)), "collectionsToMove": .int64(Int64(remaining.collections.count)),
            "dbs": .int64(Int64(remaining.databases.count)),
            "jumboChunks": .int64(Int64(remaining.jumbo)),
        ]
        let reply: BSONDocument = [
            "msg": "draining ongoing", "state": "ongoing", "remaining": .document(counts),
        ]
        return .reply(success(remaining.appended(to: reply)), latency: CommandCosts.catalogRead)
    }

    mutating func markRemoved(_ id: ShardID) {
        shards[id.slot].state = .removed
        shards[id.slot].collections = NamespaceMap()
        shards[id.slot].orphans = []
    }

    private mutating func completeRemoval(of id: ShardID) -> CommandOutcome {
        markRemoved(id)
        logConfigChange("removeShard", "", details: ["shard": .string(self[id].name)])
        let reply: BSONDocument = [
            "msg": "removeshard completed successfully", "state": "completed", "shard": .string(self[id].name),
        ]
        return .reply(success(reply), latency: CommandCosts.removeShard)
    }

    private static let note =
        "you need to call moveCollection for collectionsToMove and afterwards movePrimary for the dbsToMove"

    /// The data left on a draining shard.
    struct Remaining {
        var chunks = 0
        var jumbo = 0
        var databases: [String] = []
        /// Unsharded collections, whether they were moved here or belong to one of `databases`.
        var collections: [String] = []

        fileprivate func appended(to reply: BSONDocument) -> BSONDocument {
            var reply = reply
            if !databases.isEmpty || !collections.isEmpty { reply.append("note", .string(Cluster.note)) }
            reply.append("dbsToMove", .array(databases.map(BSONValue.string)))
            reply.append("collectionsToMove", .array(collections.map(BSONValue.string)))
            return reply
        }
    }

    func remaining(on id: ShardID) -> Remaining {
        var remaining = Remaining()
        for (name, entry) in catalog.collections {
            if entry.unsplittable {
                if entry.chunks.count(on: id) > 0 { remaining.collections.append(name.text) }
                continue
            }
            remaining.chunks += entry.chunks.count(on: id)
            remaining.jumbo += entry.chunks.jumboCount(on: id)
        }
        remaining.databases = catalog.databases.filter { $0.primary == id }.map(\.name)
        remaining.collections += self[id].collections.names.filter {
            !catalog.collections.contains($0) && catalog.database($0.database)?.primary == id
        }.map(\.text)
        remaining.collections.sort()
        return remaining
    }
}
