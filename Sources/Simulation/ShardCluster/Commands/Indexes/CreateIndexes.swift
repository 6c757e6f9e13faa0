import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// createIndexes: builds the missing indexes on every shard that has the collection, or none of them.
    mutating func createIndexes(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["indexes", "commitQuorum", "ignoreUnknownIndexOptions"])
        let name = try request.namespace()
        let given = try arguments.require(arguments.array("indexes"), "indexes")
        if let quorum = arguments["commitQuorum"] { try check(commitQuorum: quorum, of: name) }
        guard !given.isEmpty else { throw .badValue("Must specify at least one index to create") }
        let pattern = shardKey(of: name)
        var specs: [IndexSpec] = []
        let ignoresUnknown = try arguments.bool("ignoreUnknownIndexOptions") ?? false
        for var document in try arguments.documents("indexes") {
            if ignoresUnknown { document = IndexSpecParser.withoutUnknownOptions(document) }
            specs.append(try IndexSpecParser(document).spec(shardKey: pattern, default: defaultCollation(of: name)))
        }
        try requireWritable(name)
        try requireNoMovePrimary(name)
        try enterPrimary(of: name)
        let created = !exists(name)
        let before = firstShare(of: name)?.indexes ?? [.id]
        var wanted: [IndexSpec] = []
        for spec in specs where try !spec.exists(among: before + wanted) { wanted.append(spec) }
        guard before.count + wanted.count <= Self.indexLimit else {
            throw .cannotCreateIndex(
                "add index fails, too many indexes for \(name) key:\(wanted.last?.key.serverText ?? "")")
        }
        if !wanted.isEmpty, !created {
            guard resharding?.namespace != name else {
                throw CommandError(
                    .reshardCollectionInProgress, "reshardCollection is in progress for namespace \(name)"
                )
                .inside("Index build failed")
            }
            try requireIndexableInTransaction(name)
            if let build = startIndexBuild(request, on: name) { return .waiting(build) }
        }
        try buildEverywhere(wanted, on: name)
        scheduleExpiry()
        let documents = shards.map { $0.collections[name]?.weightedCount ?? 0 }.max() ?? 0
        var reply: BSONDocument = [
            "numIndexesBefore": .integer(before.count), "numIndexesAfter": .integer(before.count + wanted.count),
        ]
        if !wanted.isEmpty { reply.append("createdCollectionAutomatically", .bool(created)) }
        if running.transaction == nil { reply.append("commitQuorum", arguments["commitQuorum"] ?? "votingMembers") }
        if wanted.isEmpty { reply.append("note", "all indexes already exist") }
        if !wanted.isEmpty, wanted.count < specs.count { reply.append("note", "index already exists") }
        return .reply(
            success(byShard(reply, of: name, request)),
            latency: CommandCosts.indexBuild(documents: wanted.isEmpty ? 0 : documents))
    }

    /// - Throws: FailedToParse (9), UnknownReplWriteConcern (79), UnsatisfiableCommitQuorum (278).
    private func check(commitQuorum quorum: BSONValue, of name: Namespace) throws(CommandError) {
        guard quorum.string != nil || quorum.isNumber else {
            throw .failedToParse("commitQuorum has to be a number or a string")
        }
        guard quorum != "votingMembers" else { return }
        guard let concern = try? WriteConcern(["w": quorum]) else {
            throw .failedToParse("commitQuorum has to be a non-negative number and not greater than 50")
        }
        let owners = running.independentSet.map { [$0] } ?? owners(of: name)
        for shard in owners.isEmpty ? activeShards : owners {
            guard let error = unsatisfiable(concern, on: shard) else { continue }
            guard error.hasCode(.unsatisfiableWriteConcern) else { throw error }
            throw CommandError(.unsatisfiableCommitQuorum, error.message + " to satisfy commit quorum")
        }
    }

    /// Shapes an index command's reply as a router does: per shard in `raw`, and for an unsharded collection also at
    /// the top level.
    func byShard(_ reply: BSONDocument, of name: Namespace, _ request: CommandRequest) -> BSONDocument {
        guard request.isOnRouter else { return reply }
        var raw = BSONDocument()
        for shard in activeShards where self[shard].collections.contains(name) {
            raw.append(self[shard].replicaSet.connectionString, .document(reply.setting("ok", .double(1))))
        }
        return (isSharded(name) ? [:] : reply).setting("raw", .document(raw))
    }

    /// The maximum number of indexes, including the one on `_id`.
    private static let indexLimit = 64

    /// Builds on copies first, so that a failure on one shard changes none.
    private mutating func buildEverywhere(_ specs: [IndexSpec], on name: Namespace) throws(CommandError) {
        var built: [(ShardID, StoredCollection)] = []
        for shard in storingShards {
            guard var stored = self[shard].collections[name] else { continue }
            for spec in specs { try stored.createIndex(spec, materialiseLimit: CrudLimits.materialisedForIndex) }
            built.append((shard, stored))
        }
        if built.isEmpty {
            let checked = try Namespace(checking: name.database, name.collection)
            let primary = try databasePrimary(name.database)
            try createCollection(checked, on: primary)
            guard var stored = shards[primary.slot].collections[name] else { return }
            for spec in specs { try stored.createIndex(spec, materialiseLimit: CrudLimits.materialisedForIndex) }
            built.append((primary, stored))
        }
        for (id, stored) in built {
            saveUndoCopy(of: name, on: id)
            shards[id.slot].collections[name] = stored
            for spec in specs {
                resetUse(ofIndex: spec.name, of: name, on: id)
                record(
                    .command, in: name, ["createIndexes": .string(name.collection), "spec": .document(spec.document)],
                    on: id, as: .definition(.createIndexes, ["indexes": [.document(spec.document)]]))
            }
        }
    }
}
