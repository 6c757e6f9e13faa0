import BSON
package import QueryLanguage
package import ShardStorage
import SimKernel

extension Cluster {
    /// The primary shard of a database, which is created if necessary.
    mutating func databasePrimary(_ name: String) throws(CommandError) -> ShardID {
        if let entry = catalog.database(name) { return entry.primary }
        guard let primary = leastLoadedShard else { throw Self.noShard(for: name) }
        return try createDatabase(name, on: primary)
    }

    static func noShard(for database: String) -> CommandError {
        .shardNotFound("No non-draining shard found").inside("Database \(database) could not be created")
    }

    /// - Throws: InvalidNamespace (73), DatabaseDifferCase (13297).
    @discardableResult
    mutating func createDatabase(_ name: String, on primary: ShardID) throws(CommandError) -> ShardID {
        guard Namespace.isDatabaseName(name) else {
            throw .invalidNamespace("invalid database name specified: \(name)")
        }
        if let other = catalog.similarDatabase(name) {
            throw CommandError(
                .databaseDifferCase,
                "db already exists with different case already have: [\(other)] trying to create " + "[\(name)]")
        }
        catalog.insert(
            DatabaseEntry(name: name, primary: primary, uuid: newUUID(), timestamp: clock.tick(at: now)))
        return primary
    }

    /// Creates an unsharded collection with its index on `_id`.
    mutating func createCollection(
        _ name: Namespace, on primary: ShardID, options: CollectionOptions? = nil
    ) throws(CommandError) {
        try requireNoMovePrimary(name)
        try enter(primary, for: name)
        saveUndoCopy(of: name, on: primary)
        shards[primary.slot].collections[name] = try StoredCollection(
            namespace: name.text, uuid: newUUID().bytes, options: options, hash: HashedKey.hash)
        var entry: BSONDocument = ["create": .string(name.collection)]
        if let options { entry.append(fieldsOf: options.document) }
        var description = options?.document ?? [:]
        description.append("idIndex", .document(IndexSpec.id.document))
        let event = DefinitionChange(kind: .create, description: description, fields: ["nsType": "collection"])
        record(.command, in: name, entry, on: primary, as: .definition(event))
    }

    /// Creates the collection of a write, and its database, if they don't exist.
    package mutating func createImplicitly(
        _ name: Namespace, options: CollectionOptions? = nil
    ) throws(CommandError) {
        if catalog.collections.contains(name) { return }
        try enterPrimary(of: name)
        if let primary = catalog.database(name.database)?.primary, self[primary].collections[name] != nil { return }
        let checked = try Namespace(checking: name.database, name.collection)
        let primary = try databasePrimary(name.database)
        try createCollection(checked, on: primary, options: options)
    }

    /// The non-draining shard with the least data. Ties go to the shard that was added first.
    var leastLoadedShard: ShardID? {
        activeShards.filter { !self[$0].isDraining }.min { self[$0].dataBytes < self[$1].dataBytes }
    }

    /// A version 4 UUID from the cluster's seeded generator.
    mutating func newUUID() -> BSONBinary {
        .uuid(generator.next(), generator.next())
    }
}
