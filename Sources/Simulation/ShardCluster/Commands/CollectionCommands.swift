import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension CommandTable {
    static let collectionCommands: [CommandDefinition] = [
        CommandDefinition(
            "create", requires: .onCollection(["createCollection"]),
            traits: [
                .write, .createsCollection, .waitsForFsyncUnlock, .allowedInTransaction, .readsLocallyInTransaction,
            ],
            help: "create a collection"
        ) { try $0.createCollection($1) },
        CommandDefinition(
            "drop", requires: .onCollection(["dropCollection"]),
            traits: [.write, .changesCollection, .removesCollection, .waitsForFsyncUnlock], help: "drop a collection"
        ) { try $0.drop($1) },
        CommandDefinition(
            "listCollections", requires: .onDatabase(["listCollections"]),
            traits: [.refusesWriteConcern, .readsCatalog], help: "list the collections of a database"
        ) { try $0.listCollections($1) },
        CommandDefinition(
            "collStats", aliases: ["collstats"], requires: .onCollection(["collStats"]),
            traits: [.reportsState, .refusesWriteConcern, .hasDefaultTimeLimit, .refusesViews],
            help: "sizes of a collection, by shard"
        ) { try $0.collectionStatistics($1) },
        CommandDefinition(
            "convertToCapped", requires: .onCollection(["convertToCapped"]),
            traits: [.write, .changesCollection, .waitsForFsyncUnlock, .refusesViews],
            help: "limit a collection to its newest documents"
        ) { try $0.convertToCapped($1) },
        CommandDefinition(
            "renameCollection", scope: .admin, requires: .onNamespace(["renameCollectionSameDB"]),
            traits: [.write, .changesCatalog, .changesCollection, .removesCollection, .waitsForFsyncUnlock],
            help: "rename a collection"
        ) { try $0.renameCollection($1) },
        CommandDefinition(
            "validate", requires: .onCollection(["validate"]), traits: [.reportsState, .refusesWriteConcern],
            help: "check a collection's documents and indexes"
        ) { try $0.validate($1) },
        CommandDefinition(
            "dataSize", aliases: ["datasize"], requires: .onNamespace(["find"]),
            traits: [.reportsState, .refusesWriteConcern],
            help: "size of a collection or a range of keys"
        ) { try $0.dataSize($1) },
        CommandDefinition(
            "compact", requires: .onCollection(["compact"]), traits: .refusesWriteConcern,
            help: "release a collection's unused disk space on one member"
        ) { try $0.compact($1) },
    ]
}

extension Cluster {
    fileprivate mutating func drop(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: ["collectionUUID"])
        let name = try request.namespace()
        if isProfile(name) { return try dropProfile(request) }
        guard name.database != "config" else {
            throw .illegalOperation("Cannot drop collection in 'config' database in sharded cluster")
        }
        if catalog.views.contains(name) {
            catalog.views[name] = nil
            recordCatalogChange(DefinitionChange(kind: .drop), of: name)
            return .reply(success(), latency: CommandCosts.metadata)
        }
        guard exists(name) else {
            if catalog.database(name.database) != nil { catalog.zones.removeAll { $0.namespace == name } }
            return .reply(success(), latency: CommandCosts.catalogRead)
        }
        let indexes = firstShare(of: name)?.indexes.count ?? 1
        dropCollection(name)
        let isRouted = request.isOnRouter && topology.sharded
        let reply: BSONDocument = isRouted ? [:] : ["nIndexesWas": .integer(indexes), "ns": .string(name.text)]
        return .reply(success(reply), latency: CommandCosts.drop)
    }

    /// Removes a collection from the catalog and all shards; a migration of it fails at its next step.
    ///
    /// - Parameter isReplaced: A rename takes the collection's place, and change streams report only that.
    mutating func dropCollection(_ name: Namespace, isReplaced: Bool = false) {
        let sharded = catalog.collections[name] != nil
        if sharded { logConfigChange("dropCollection.start", name.text, details: [:]) }
        catalog.collections[name] = nil
        if !querySamplers.isEmpty { querySamplers[name] = nil }
        indexUses[name] = nil
        catalog.zones.removeAll { $0.namespace == name }
        let holders = storingShards.filter { self[$0].collections.contains(name) }
        for shard in holders {
            let event = DefinitionChange(
                kind: .drop, uuid: self[shard].collections[name]?.uuid, isRepeated: shard != holders.last)
            saveUndoCopy(of: name, on: shard)
            shards[shard.slot].collections[name] = nil
            shards[shard.slot].orphans.removeAll { $0.namespace == name }
            record(
                .command, in: name, ["drop": .string(name.collection)], on: shard,
                as: isReplaced ? nil : .definition(event))
            if sharded { replicateNow(on: shard) }
        }
        if sharded { logConfigChange("dropCollection", name.text, details: [:]) }
    }

    fileprivate mutating func collectionStatistics(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["scale"])
        let scale = try arguments.integer("scale") ?? 1
        guard scale > 0 else { throw .badValue("BSON field 'collStats.scale' value must be greater than 0") }
        let name = try request.namespace()
        if let log = oplogStatistics(name, request.node, scale: scale) {
            return .reply(success(log), latency: CommandCosts.catalogRead)
        }
        contact(owners(of: name))
        if !request.isOnRouter {
            let own = measuredShards(request).first.flatMap { statistics(of: name, on: $0, request, scale: scale) }
            let missing: BSONDocument = [
                "ns": .string(name.text), "size": 0, "count": 0, "numOrphanDocs": 0, "storageSize": 0, "totalSize": 0,
                "nindexes": 0, "totalIndexSize": 0, "indexSizes": [:], "scaleFactor": .integer(scale),
            ]
            return .reply(success(own ?? missing), latency: CommandCosts.catalogRead)
        }
        var perShard = BSONDocument()
        var free: Int64 = 0
        var documents: Int64 = 0
        var bytes: Int64 = 0
        var orphans: Int64 = 0
        let specs = firstShare(of: name)?.indexes ?? []
        var indexSizes = BSONDocument(specs.map { ($0.name, .int64(0)) })
        var indexBytes: Int64 = 0
        for id in activeShards {
            guard let stored = self[id].collections[name], let own = statistics(of: name, on: id, request, scale: scale)
            else { continue }
            documents += Int64(stored.weightedCount)
            bytes += stored.weightedBytes
            free += stored.freeBytes(on: self[id].acting)
            orphans += own["numOrphanDocs"]?.int64 ?? 0
            indexBytes += stored.totalIndexBytes
            for spec in stored.indexes {
                let sum = (indexSizes[spec.name]?.int64 ?? 0) + stored.indexBytes(spec.name)
                indexSizes[spec.name] = .int64(sum)
            }
            perShard.append(self[id].name, .document(own))
        }
        var reply: BSONDocument = ["sharded": .bool(isSharded(name)), "ns": .string(name.text)]
        if !isSharded(name), let primary = catalog.database(name.database)?.primary {
            reply.append("primary", .string(self[primary].name))
        }
        let capped = firstShare(of: name)?.options?.capped
        if !specs.isEmpty { reply.append("capped", .bool(capped != nil)) }
        reply.append("count", .integer(documents))
        reply.append("size", .integer(bytes / scale))
        reply.append("storageSize", .integer((bytes + free) / scale))
        reply.append("totalIndexSize", .integer(indexBytes / scale))
        reply.append("totalSize", .integer((bytes + free + indexBytes) / scale))
        reply.append(
            "indexSizes",
            .document(BSONDocument(indexSizes.map { ($0.key, .integer(($0.value.int64 ?? 0) / scale)) })))
        let isRouted = request.isOnRouter && topology.sharded
        let maxSize = (capped?.sizeBytes ?? 0) / scale
        reply.append("maxSize", isRouted ? .int64(maxSize) : .integer(maxSize))
        reply.append("numOrphanDocs", .integer(orphans))
        let average = documents == 0 ? 0 : bytes / documents
        reply.append("avgObjSize", isRouted ? .double(Double(average)) : .integer(average))
        reply.append("nindexes", .integer(firstShare(of: name)?.indexes.count ?? 0))
        reply.append("scaleFactor", .integer(scale))
        reply.append("nchunks", .integer(catalog.collections[name]?.chunks.chunks.count ?? 1))
        reply.append("shards", .document(perShard))
        return .reply(success(reply), latency: CommandCosts.catalogRead)
    }

    /// Statistics of a member's oplog.
    private func oplogStatistics(_ name: Namespace, _ node: NodeAddress, scale: Int64) -> BSONDocument? {
        guard name == .oplog else { return nil }
        let shard: ShardID
        switch node {
        case .primary(let id), .member(let id, _): shard = id
        default: return nil
        }
        let entries = oplogEntries(on: shard, of: node)
        let maximum = oplogSize(at: node, on: shard)
        let bytes = min(maximum, Oplog.usedBytes(of: entries, limitsCount: !topology.hasRealisticOplog))
        return [
            "ns": .string(name.text), "size": .integer(bytes / scale), "count": .integer(entries.count),
            "avgObjSize": .integer(entries.isEmpty ? 0 : bytes / Int64(entries.count)),
            "storageSize": .integer(bytes / scale), "capped": true,
            "maxSize": .integer(maximum / scale), "nindexes": 0, "scaleFactor": .integer(scale),
        ]
    }

    /// Nil if the shard does not store the collection.
    func statistics(of name: Namespace, on shard: ShardID, _ request: CommandRequest, scale: Int64) -> BSONDocument? {
        guard let stored = self[shard].collections[name] else { return nil }
        let orphans = stored.weight.scaled(Int64(stored.count - ownedDocuments(of: name, on: shard)))
        let free = stored.freeBytes(on: reportingMember(of: shard, at: request.node))
        let storage = stored.weightedBytes + free
        let sizes = stored.indexes.map { ($0.name, BSONValue.integer(stored.indexBytes($0.name) / scale)) }
        let figures: BSONDocument = [
            "ns": .string(name.text), "size": .integer(stored.weightedBytes / scale),
            "count": .integer(Int64(stored.weightedCount)),
            "avgObjSize": .integer(stored.count == 0 ? 0 : stored.dataBytes / Int64(stored.count)),
            "numOrphanDocs": .integer(orphans), "storageSize": .integer(storage / scale),
            "freeStorageSize": .integer(free / scale),
            "capped": .bool(stored.options?.capped != nil), "nindexes": .integer(stored.indexes.count),
            "totalIndexSize": .integer(stored.totalIndexBytes / scale),
            "indexSizes": .document(BSONDocument(sizes)),
            "totalSize": .integer((storage + stored.totalIndexBytes) / scale),
            "scaleFactor": .integer(scale),
        ]
        return figures.setting("maxSize", stored.options?.capped.map { .integer($0.sizeBytes / scale) })
    }
}
