import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension CommandTable {
    static let indexCommands: [CommandDefinition] = [
        CommandDefinition(
            "createIndexes", requires: .onCollection(["createIndex"]),
            traits: [
                .write, .changesCollection, .createsCollection, .waitsForFsyncUnlock, .mayStoreMore,
                .allowedInTransaction, .readsLocallyInTransaction, .refusesViews,
            ], help: "build indexes"
        ) { try $0.createIndexes($1) },
        CommandDefinition(
            "listIndexes", requires: .onCollection(["listIndexes"]),
            traits: [.refusesWriteConcern, .refusesViews, .readsCatalog],
            help: "list the indexes of a collection"
        ) { try $0.listIndexes($1) },
        CommandDefinition(
            "dropIndexes", aliases: ["deleteIndexes"], requires: .onCollection(["dropIndex"]),
            traits: [.write, .changesCollection, .waitsForFsyncUnlock, .waitsForResharding, .refusesViews],
            help: "drop indexes"
        ) { try $0.dropIndexes($1) },
        CommandDefinition(
            "collMod", requires: .onCollection(["collMod"]),
            traits: [.write, .changesCollection, .waitsForFsyncUnlock, .waitsForResharding],
            help: "change options of a collection or an index"
        ) { try $0.modifyCollection($1) },
    ]
}

extension Cluster {
    fileprivate mutating func listIndexes(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["cursor", "includeBuildUUIDs"])
        _ = try arguments.bool("includeBuildUUIDs")
        let name = try request.namespace()
        // A router asks the shard with the first chunk.
        contact(catalog.collections[name]?.chunks.chunks.first.map { [$0.shard] } ?? owners(of: name))
        var specs =
            name.database == "config" ? ConfigView(rawValue: name.collection)?.indexes : firstShare(of: name)?.indexes
        if name == Namespace("admin", "system.version") { specs = [.id] }
        if isProfile(name), profileInfo(of: name.database, at: request.node) != nil { specs = [] }
        guard let indexes = specs?.map(\.document) else { throw .namespaceNotFound("ns does not exist: \(name)") }
        return try reply(listing: indexes, in: name.text, arguments)
    }
}
