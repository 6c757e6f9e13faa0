import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// renameCollection: a sharded collection keeps its chunks and zones, and stays in its database.
    mutating func renameCollection(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["to", "dropTarget", "stayTemp"])
        let old = try arguments.namespace()
        let new = try target(of: try arguments.require(arguments.string("to"), "to"))
        let dropsTarget = try arguments.bool("dropTarget") ?? false
        try requireRenamable(old, to: new)
        if catalog.views.contains(new) {
            throw .namespaceExists("a view already exists with that name: \(new)")
        }
        let replaced = firstShare(of: new)?.uuid
        if exists(new) {
            guard dropsTarget else {
                throw .namespaceExists("Target collection \(new) exists but dropTarget is not set")
            }
            dropCollection(new, isReplaced: true)
        }
        rename(old, to: new, replacing: replaced)
        return .reply(success(), latency: CommandCosts.metadata)
    }

    /// - Throws: InvalidNamespace (73), IllegalOperation (20).
    private func target(of text: String) throws(CommandError) -> Namespace {
        guard let dot = text.firstIndex(of: "."), text.index(after: dot) < text.endIndex else {
            throw .invalidNamespace("Invalid target namespace: \(text)")
        }
        do throws(CommandError) { return try Namespace(parsing: text) } catch {
            throw .illegalOperation("error with target namespace: Invalid collection name: \(text[dot...].dropFirst())")
        }
    }

    /// - Throws: IllegalOperation (20), CommandNotSupportedOnView (166), NamespaceNotFound (26), CommandFailed (125),
    ///   ConflictingOperationInProgress (117).
    private func requireRenamable(_ old: Namespace, to new: Namespace) throws(CommandError) {
        guard old != new else { throw .illegalOperation("Can't rename a collection to itself") }
        for database in [old.database, new.database] where ["admin", "config", "local"].contains(database) {
            throw .illegalOperation("Can't rename a collection in the \(database) database")
        }
        guard !catalog.views.contains(old) else {
            throw CommandError(
                .commandNotSupportedOnView, "Can't rename source collection `\(old)` because it is a view.")
        }
        guard exists(old) else { throw .namespaceNotFound("Collection \(old) doesn't exist.") }
        if old.database != new.database {
            guard !catalog.collections.contains(old) else {
                throw CommandError(
                    .commandFailed,
                    "Source and destination collections must be on the same database because \(old) is " + "sharded.")
            }
            guard let target = catalog.database(new.database) else {
                throw .namespaceNotFound("database \(new.database) not found")
            }
            guard target.primary == catalog.database(old.database)?.primary else {
                throw CommandError(.commandFailed, "Source and destination collections must be on same shard")
            }
        }
        try requireNoMovePrimary(old)
        try requireNoMovePrimary(new)
        guard resharding?.namespace != old, !migrations.active.contains(where: { $0.namespace == old }) else {
            throw .conflictingOperationInProgress("Collection \(old) is undergoing changes")
        }
    }

    private mutating func rename(_ old: Namespace, to new: Namespace, replacing replaced: [UInt8]?) {
        var description: BSONDocument = ["to": ChangeEvent.value(of: new.text)]
        if let replaced { description.append("dropTarget", .binary(BSONBinary(subtype: 4, bytes: replaced))) }
        let last = shards.lastIndex { $0.collections.contains(old) }
        for slot in shards.indices {
            guard var stored = shards[slot].collections[old] else { continue }
            let shard = ShardID(slot)
            saveUndoCopy(of: old, on: shard)
            saveUndoCopy(of: new, on: shard)
            stored.namespace = new.text
            shards[slot].collections[old] = nil
            shards[slot].collections[new] = stored
            let event = DefinitionChange(
                kind: .rename, description: description, uuid: stored.uuid, newName: new, isRepeated: slot != last)
            record(
                .command, in: old, ["renameCollection": .string(old.text), "to": .string(new.text)], on: shard,
                as: .definition(event))
        }
        guard let entry = catalog.collections[old] else { return }
        catalog.collections[old] = nil
        catalog.collections[new] = entry.renamed(
            new, CollectionGeneration(epoch: clock.objectID(at: now), timestamp: clock.tick(at: now)))
        catalog.zones = catalog.zones.map {
            $0.namespace == old ? ZoneRange(namespace: new, range: $0.range, zone: $0.zone) : $0
        }
        for slot in shards.indices {
            for (index, orphan) in shards[slot].orphans.enumerated() where orphan.namespace == old {
                shards[slot].orphans[index].namespace = new
            }
        }
        logConfigChange("renameCollection", old.text, details: ["to": .string(new.text)])
    }
}

extension CollectionEntry {
    /// The same collection under another name; the new generation makes routers refresh.
    fileprivate func renamed(_ name: Namespace, _ generation: CollectionGeneration) -> CollectionEntry {
        var entry = CollectionEntry(
            namespace: name, uuid: uuid, pattern: pattern, unique: unique, generation: generation, chunks: chunks)
        entry.unsplittable = unsplittable
        entry.keepBalancing(of: self)
        return entry
    }
}
