import BSON
import QueryLanguage
import ShardStorage

/// Where a command's new documents go.
enum WriteRoute: Sendable {
    case one(ShardID)
    case sharded(RoutingTable)

    func shard(for document: BSONDocument) throws(CommandError) -> ShardID {
        switch self {
        case .one(let shard): shard
        case .sharded(let table): table.shard(owning: try table.pattern.key(of: document))
        }
    }
}

extension Cluster {
    /// The route for writes to a collection, which is created if it is missing.
    ///
    /// - Throws: Unauthorized (13) for config, NotWritablePrimary (10107) on a secondary.
    mutating func writeRoute(_ name: Namespace, _ request: CommandRequest) throws(CommandError) -> WriteRoute {
        try requireWritable(name)
        switch request.node {
        case .router(let router):
            if let primary = primaryInTransaction(of: name) { try enter(primary, for: name, request) }
            try createImplicitly(name)
            _ = try shardsOwning(name, nil, router: router)
            guard let placement = placement(of: name, router: router) else {
                throw .namespaceNotFound("database \(name.database) not found")
            }
            switch placement {
            case .unsharded(let shard): return .one(shard)
            case .sharded(let table): return .sharded(table)
            }
        case .primary(let shard): return try directRoute(name, on: shard)
        case .member(let shard, let member):
            guard self[shard].replicaSet.primary == member else { throw .notWritablePrimary("not primary") }
            return try directRoute(name, on: shard)
        case .config, .configMember, .server, .nowhere:
            throw .illegalOperation("writes to the config servers go through a router")
        }
    }

    private mutating func directRoute(_ name: Namespace, on shard: ShardID) throws(CommandError) -> WriteRoute {
        if topology.sharded, running.independentSet == nil {
            if self[shard].collections[name] == nil { try createDirectly(name, on: shard) }
            guard self[shard].collections[name] != nil else {
                throw .illegalOperation("writes to a shard go through a router")
            }
        } else {
            try createImplicitly(name)
        }
        return .one(shard)
    }

    /// Creates a collection where a router would find it: on its database's primary shard, or with a new database.
    private mutating func createDirectly(_ name: Namespace, on shard: ShardID) throws(CommandError) {
        guard !["admin", "config", "local"].contains(name.database) else { return }
        if catalog.database(name.database) == nil, !self[shard].isDraining {
            _ = try Namespace(checking: name.database, name.collection)
            _ = try createDatabase(name.database, on: shard)
        }
        if catalog.database(name.database)?.primary == shard { try createImplicitly(name) }
    }

    /// Changes the part of a collection that a shard stores, and creates it there if necessary.
    mutating func change<Result>(
        _ name: Namespace, on shard: ShardID, _ body: (inout StoredCollection) throws(CommandError) -> Result
    ) throws(CommandError) -> Result {
        try requireNoMovePrimary(name)
        try enter(shard, for: name)
        try requireDiskSpace(on: shard)
        if let result = try shards[shard.slot].collections.update(name, body) { return result }
        guard let model = firstShare(of: name) else { throw .namespaceNotFound("ns does not exist: \(name)") }
        saveUndoCopy(of: name, on: shard)
        shards[shard.slot].collections[name] = try emptyCopy(of: model)
        guard let result = try shards[shard.slot].collections.update(name, body) else {
            throw CommandError(.internalError, "\(name) could not be created on \(self[shard].name)")
        }
        return result
    }
}
