import BSON
import QueryLanguage

/// Commands that shard and reshard collections, or manage routing tables.
extension CommandTable {
    static let shardingCommands: [CommandDefinition] = [
        CommandDefinition(
            "shardCollection", aliases: ["shardcollection"], scope: .adminOnRouter,
            requires: .onNamespace(["enableSharding"]),
            traits: [.changesCatalog, .changesCollection, .waitsForFsyncUnlock], help: "shard a collection"
        ) {
            (cluster, request) throws(CommandError) in try cluster.shardCollection(request)
        },
        CommandDefinition(
            "reshardCollection", scope: .adminOnRouter, requires: .onNamespace(["reshardCollection"]),
            traits: [.changesCatalog, .changesCollection, .waitsForFsyncUnlock], help: "change a collection's shard key"
        ) {
            (cluster, request) throws(CommandError) in try cluster.reshardCollection(request)
        },
        CommandDefinition(
            "moveCollection", scope: .adminOnRouter, requires: .onNamespace(["moveCollection"]),
            traits: [.changesCatalog, .changesCollection, .waitsForFsyncUnlock], help: "move an unsharded collection"
        ) {
            (cluster, request) throws(CommandError) in try cluster.moveCollection(request)
        },
        CommandDefinition(
            "unshardCollection", scope: .adminOnRouter, requires: .onNamespace(["unshardCollection"]),
            traits: [.changesCatalog, .changesCollection, .waitsForFsyncUnlock],
            help: "move a sharded collection to one shard"
        ) {
            (cluster, request) throws(CommandError) in try cluster.unshardCollection(request)
        },
        CommandDefinition(
            "abortReshardCollection", scope: .adminOnRouter, requires: .onNamespace(["reshardCollection"]),
            traits: .changesCatalog, help: "stop a resharding"
        ) {
            (cluster, request) throws(CommandError) in try cluster.abortResharding(request)
        },
        CommandDefinition(
            "abortMoveCollection", scope: .adminOnRouter, requires: .onNamespace(["moveCollection"]),
            traits: .changesCatalog, help: "stop a moveCollection"
        ) {
            (cluster, request) throws(CommandError) in try cluster.abortResharding(request)
        },
        CommandDefinition(
            "abortUnshardCollection", scope: .adminOnRouter, requires: .onNamespace(["unshardCollection"]),
            traits: .changesCatalog, help: "stop an unshardCollection"
        ) {
            (cluster, request) throws(CommandError) in try cluster.abortResharding(request)
        },
        CommandDefinition(
            "commitReshardCollection", scope: .adminOnRouter, requires: .onNamespace(["reshardCollection"]),
            traits: .changesCatalog, help: "commit a resharding early"
        ) {
            (cluster, request) throws(CommandError) in try cluster.commitResharding(request)
        },
        CommandDefinition(
            "refineCollectionShardKey", scope: .adminOnRouter, requires: .onNamespace(["refineCollectionShardKey"]),
            traits: [.changesCatalog, .changesCollection, .waitsForFsyncUnlock], help: "add fields to a shard key"
        ) {
            (cluster, request) throws(CommandError) in try cluster.refineShardKey(request)
        },
        CommandDefinition(
            "analyzeShardKey", scope: .admin, requires: .onNamespace(["analyzeShardKey"]),
            traits: .reportsState, help: "cardinality, frequency and monotonicity of a key"
        ) {
            (cluster, request) throws(CommandError) in try cluster.analyzeShardKey(request)
        },
        CommandDefinition(
            "configureQueryAnalyzer", scope: .admin, requires: .onNamespace(["configureQueryAnalyzer"]),
            traits: .changesCatalog, help: "sample a collection's queries for analyzeShardKey"
        ) {
            (cluster, request) throws(CommandError) in try cluster.configureQueryAnalyzer(request)
        },
        CommandDefinition(
            "flushRouterConfig", scope: .adminOnRouter, requires: .onCluster(["flushRouterConfig"]),
            help: "forget cached routing tables"
        ) {
            (cluster, request) throws(CommandError) in try cluster.flushRouterConfig(request)
        },
        CommandDefinition(
            "getShardVersion", scope: .admin, requires: .onCluster(["getShardMap"]),
            traits: .reportsState, help: "the version of a routing table"
        ) {
            (cluster, request) throws(CommandError) in try cluster.shardVersion(request)
        },
    ]
}

extension Cluster {
    /// flushRouterConfig: drops all cached routing tables, those of a database, or that of a collection.
    fileprivate mutating func flushRouterConfig(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: [])
        if let text = request.target.string {
            let names = routers[request.router].tables.names
            for name in names where name.text == text || name.database == text {
                routers[request.router].tables[name] = nil
            }
        } else {
            routers[request.router].tables = NamespaceMap()
        }
        return .reply(success(["flushed": true]), latency: CommandCosts.local)
    }

    /// getShardVersion: the version that a router has cached, or that a shard owns.
    fileprivate mutating func shardVersion(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["fullMetadata"])
        let entry = try shardedCollection(arguments.namespace())
        let version: ChunkVersion
        switch request.node {
        case .router(let router):
            version = placement(of: entry.namespace, router: router)?.table?.chunks.version ?? .none
        case .primary(let shard), .member(let shard, _): version = entry.chunks.version(of: shard)
        case .config, .configMember, .server, .nowhere: version = entry.chunks.version
        }
        let reply: BSONDocument = [
            "version": .timestamp(version.timestamp), "versionEpoch": .objectID(entry.generation.epoch),
            "versionTimestamp": .timestamp(entry.generation.timestamp),
        ]
        return .reply(success(reply), latency: CommandCosts.local)
    }
}
