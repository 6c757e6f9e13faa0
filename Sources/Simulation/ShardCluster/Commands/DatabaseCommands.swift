import BSON
import QueryLanguage
import SimKernel

extension CommandTable {
    static let databaseCommands: [CommandDefinition] = [
        CommandDefinition(
            "enableSharding", aliases: ["enablesharding"], scope: .adminOnRouter,
            requires: .onNamespace(["enableSharding"]), traits: .changesCatalog, help: "create a database"
        ) { try $0.enableSharding($1) },
        CommandDefinition(
            "listDatabases", scope: .admin, requires: .onCluster(["listDatabases"]),
            traits: [.refusesWriteConcern, .readsCatalog], help: "list all databases"
        ) { try $0.listDatabases($1) },
        CommandDefinition(
            "dropDatabase", requires: .onDatabase(["dropDatabase"]),
            traits: [.write, .changesCollection, .removesCollection, .waitsForFsyncUnlock],
            help: "drop a database with all its collections"
        ) { try $0.dropDatabase($1) },
        CommandDefinition(
            "dbStats", aliases: ["dbstats"], requires: .onDatabase(["dbStats"]),
            traits: [.reportsState, .refusesWriteConcern, .hasDefaultTimeLimit], help: "sizes of a database"
        ) { try $0.databaseStatistics($1) },
        CommandDefinition(
            "getDatabaseVersion", scope: .admin, requires: .onNamespace(["getDatabaseVersion"]),
            traits: .reportsState, help: "a database's primary shard and version"
        ) { try $0.databaseVersion($1) },
    ]
}

extension CommandError {
    static func notCreated(_ database: String, _ reason: CommandError) -> CommandError {
        reason.inside("Database \(database) could not be created")
    }
}

extension Cluster {
    fileprivate mutating func enableSharding(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["primaryShard"])
        let name = try arguments.subject()
        guard name != "config" else { return .reply(success(), latency: CommandCosts.catalogRead) }
        guard name != "admin", name != "local" else { throw .notCreated(name, Self.ownDatabase(name)) }
        let wanted = try arguments.string("primaryShard")
        if let entry = catalog.database(name) {
            if let wanted, wanted != self[entry.primary].name {
                throw .namespaceExists(
                    "database already created on a primary which is different from \(wanted): \(self[entry.primary].name)"
                )
            }
        } else if let wanted {
            guard let primary = shardID(named: wanted) else {
                throw .notCreated(name, .shardNotFound("Shard \(wanted) not found"))
            }
            if self[primary].isDraining {
                throw .notCreated(name, .shardNotFound("Cannot select draining shard as primary for new database"))
            }
            try createDatabase(name, on: primary)
        } else {
            _ = try databasePrimary(name)
        }
        return .reply(success(), latency: CommandCosts.metadata)
    }

    /// The error for an attempt to create a built-in database, such as admin.
    static func ownDatabase(_ name: String) -> CommandError {
        .invalidOptions("Cannot manually create database '\(name)'")
    }

    fileprivate func databaseVersion(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let name = try CommandArguments(request, fields: []).subject()
        guard let entry = catalog.database(name) else { throw .namespaceNotFound("database \(name) not found") }
        let version: BSONDocument = [
            "uuid": .binary(entry.uuid), "timestamp": .timestamp(entry.timestamp), "lastMod": .int32(entry.lastMod),
        ]
        let reply: BSONDocument = [
            "primaryShard": .string(self[entry.primary].name), "dbVersion": .document(version),
        ]
        return .reply(success(reply), latency: CommandCosts.local)
    }

    fileprivate mutating func listDatabases(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["filter", "nameOnly", "authorizedDatabases"])
        let isOnlyAuthorized = try arguments.bool("authorizedDatabases") ?? !holds("listDatabases", request.client)
        let privileges = isOnlyAuthorized ? listFilter(of: request) : nil
        contact(activeShards, preferring: .primary)
        let nameOnly = try arguments.bool("nameOnly") ?? false
        let matcher = try Matcher(try arguments.document("filter") ?? [:])
        var total: Int64 = 0
        var databases: [BSONValue] = []
        for document in databaseEntries(request) {
            let name = document["name"]?.string ?? ""
            guard privileges?.contains(where: { $0.resource.overlaps(database: name) }) ?? true else { continue }
            guard try matcher.matches(document) else { continue }
            total += document["sizeOnDisk"]?.int64 ?? 0
            databases.append(.document(nameOnly ? ["name": .string(name)] : document))
        }
        var reply: BSONDocument = ["databases": .array(databases)]
        if !nameOnly {
            reply.append("totalSize", .int64(total))
            reply.append("totalSizeMb", .int64(total / (1024 * 1024)))
        }
        return .reply(success(reply), latency: CommandCosts.catalogRead)
    }

    fileprivate mutating func dropDatabase(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: [])
        let name = request.database
        guard !["admin", "config", "local"].contains(name) else {
            throw .illegalOperation("Dropping the '\(name)' database is prohibited.")
        }
        logs.dropProfiles(of: name)
        guard catalog.database(name) != nil else { return .reply(success(), latency: CommandCosts.catalogRead) }
        for collection in namespaces(in: name) { dropCollection(collection) }
        recordCatalogChange(DefinitionChange(kind: .dropDatabase), of: Namespace(name, ""))
        catalog.zones.removeAll { $0.namespace.database == name }
        catalog.removeDatabase(name)
        logConfigChange("dropDatabase", name, details: [:])
        return .reply(success(), latency: CommandCosts.drop)
    }

    /// The databases in the catalog, and admin and config, which every cluster has.
    package var databaseNames: [String] { (catalog.databases.map(\.name) + ["admin", "config"]).sorted() }

    /// The collections of a database by name, without config's generated ones.
    package func namespaces(in database: String) -> [Namespace] {
        var names = catalog.collections.names.filter { $0.database == database }
        if let primary = catalog.database(database)?.primary {
            names += self[primary].collections.names.filter { $0.database == database }
        }
        return names.sorted().reduce(into: []) { unique, name in
            if unique.last != name { unique.append(name) }
        }
    }
}
