import BSON
import QueryLanguage
import ShardStorage

extension Cluster {
    /// update: each statement changes the first match, or all, or inserts when nothing matched.
    mutating func update(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: WriteBatch.updateFields)
        let name = try request.namespace()
        let statements = try WriteBatch.statements(arguments, "updates")
        let isOrdered = try arguments.bool("ordered") ?? true
        let constants = try constants(arguments, on: name)
        var batch = WriteBatch()
        for (index, statement) in statements.enumerated() {
            running.work.begin(statement: statement)
            batch.isSampled = sample(write: statement, on: name, request)
            do throws(CommandError) {
                let statement = try UpdateStatement(statement, constants: constants)
                if name.database == "config" {
                    try updateConfig(name, statement, &batch, index: index)
                } else {
                    try runOnce(statement, on: name, request, &batch, index: index)
                }
            } catch {
                if endsCommand(error, request) || error.isBlocked { throw error }
                batch.fail(index, error)
                if isOrdered { break }
            }
        }
        let reply: BSONDocument = [
            "n": .int32(Int32(clamping: batch.matched)), "nModified": .int32(Int32(clamping: batch.modified)),
        ]
        let fields = batch.finishing(reply)
        return .reply(success(fields), latency: batch.latency)
    }

    /// Runs a statement, unless it is a retry of one that was executed.
    private mutating func runOnce(
        _ statement: UpdateStatement, on name: Namespace, _ request: CommandRequest, _ batch: inout WriteBatch,
        index: Int
    ) throws(CommandError) {
        guard let id = request.statement(index) else {
            return try run(statement, on: name, request, &batch, index: index)
        }
        if statement.isMulti { throw .notRetryable("multi=true") }
        if !isNew(id) {
            let targets = try targets(of: statement.matcher, in: name, request)
            if let result = try earlierResult(of: id, on: targets) {
                return batch.repeated(id, result, index: index)
            }
        }
        let (matched, modified, upserted) = (batch.matched, batch.modified, batch.upserted.count)
        running.beginStatement(id)
        try run(statement, on: name, request, &batch, index: index)
        // The router reports one document, even if several shards had the `_id`.
        (batch.matched, batch.modified) = (min(batch.matched, matched + 1), min(batch.modified, modified + 1))
        let result = StatementResult(
            matched: Int32(clamping: batch.matched - matched), modified: Int32(clamping: batch.modified - modified),
            upserted: batch.upserted.count > upserted ? batch.upserted.last?.document?["_id"] : nil)
        remember(result)
    }

    private mutating func run(
        _ statement: UpdateStatement, on name: Namespace, _ request: CommandRequest, _ batch: inout WriteBatch,
        index: Int
    ) throws(CommandError) {
        try requireWritable(name)
        try requireKey(statement, of: name)
        var found: [FoundDocument] = []
        if statement.isMulti {
            found = try findAll(name, statement.matcher, hint: effectiveHint(statement.hint), request, &batch)
        } else {
            let query = try FindQuery(
                firstOf: statement.matcher, sort: statement.sort, hint: effectiveHint(statement.hint))
            found = try findForSingleWrite(name, query, isUpsert: statement.isUpsert, request, &batch)
        }
        // A script replaces its result again and again, and the pool would keep every version.
        let sharing = statement.update.isReplacement ? nil : DocumentSharing.current
        for document in found {
            do throws(CommandError) {
                let changed = try statement.changed(document.document)
                if try store(
                    sharing?.intern(changed) ?? changed, for: document, by: statement.style, in: name,
                    isMulti: statement.isMulti,
                    isForced: statement.update.alwaysWrites(document.document), request, &batch)
                {
                    batch.modified += 1
                }
            } catch {
                guard !statement.isMulti, statement.isUpsert || !statement.matcher.fixesID else { throw error }
                throw reported(error, ofWriteTo: name, matching: statement.matcher, request)
            }
            batch.matched += 1
        }
        guard found.isEmpty, statement.isUpsert else { return }
        let id = try upsert(statement, into: name, request, &batch)
        batch.matched += 1
        batch.upserted.append(["index": .int32(Int32(clamping: index)), "_id": id])
    }

    /// Inserts the document of an upsert and returns its `_id`.
    mutating func upsert(
        _ statement: UpdateStatement, into name: Namespace, _ request: CommandRequest, _ batch: inout WriteBatch
    ) throws(CommandError) -> BSONValue {
        var document: BSONDocument
        do throws(CommandError) { document = try statement.newDocument() } catch {
            throw error.duringPlan(of: request)
        }
        if document["_id"] == nil {
            let id = BSONValue.objectID(clock.objectID(at: now))
            document = BSONDocument([("_id", id)] + document.map { ($0.key, $0.value) })
        }
        let route = try writeRoute(name, request)
        try requireTransactionNumber(toUpsert: document, matching: statement.matcher, into: name, route, request)
        do throws(CommandError) {
            let shard = try insert(document, into: name, route, request)
            batch.wrote(on: shard)
            running.work.update(shard) { $0.upserted += 1 }
        } catch {
            throw error.hasCode(.duplicateKey) ? error.duringPlan(of: request) : error
        }
        return document["_id"] ?? .null
    }

    /// A multi-update with upsert must fix the shard key in its filter. A single one searches all shards, then inserts
    /// by the new document's key.
    ///
    /// - Throws: ShardKeyNotFound (61).
    private func requireKey(_ statement: UpdateStatement, of name: Namespace) throws(CommandError) {
        guard statement.isUpsert, statement.isMulti, let entry = catalog.collections[name], !entry.unsplittable else {
            return
        }
        let pattern = entry.pattern
        if pattern.key(fixedBy: statement.matcher) != nil { return }
        let fixed = statement.matcher.fixedPaths().map(\.path.text)
        guard pattern.fields.allSatisfy({ fixed.contains($0.name) }) else {
            throw CommandError(
                .shardKeyNotFound, "Failed to target upsert by query :: could not extract exact shard key")
        }
    }

    /// Replaces the document, or moves it to the shard that owns its new key; false if nothing was written.
    ///
    /// - Parameter isForced: Writes a document that is unchanged, too.
    /// - Throws: InvalidOptions (72) when a multi-update changes a shard key.
    mutating func store(
        _ changed: BSONDocument, for found: FoundDocument, by style: UpdateStyle, in name: Namespace, isMulti: Bool,
        isForced: Bool = false, _ request: CommandRequest, _ batch: inout WriteBatch
    ) throws(CommandError) -> Bool {
        running.work.update(found.shard) { $0.matched += 1 }
        if changed == found.document, !isForced { return false }
        if let pattern = catalog.collections.read(name, { $0.pattern }),
            !pattern.isSame(in: changed, as: found.document)
        {
            let key: KeyString
            do throws(CommandError) { key = try pattern.key(of: changed) } catch {
                throw Self.arrayInKey(of: changed, pattern)?.duringPlan(of: request) ?? error
            }
            if try key != pattern.key(of: found.document) {
                guard !isMulti else {
                    throw .invalidOptions(
                        "Multi-update operations are not allowed when updating the shard key field.")
                }
                try requireTransactionNumber(toChangeKey: request)
                let owner = try shardOwning(name, key: key, router: request.router)
                if owner != found.shard {
                    guard !request.document.hasSeveralUpdates else {
                        throw .invalidOptions(
                            "Document shard key value updates that cause the doc to move shards must be sent with write "
                                + "batch of size 1")
                    }
                    try move(changed, of: found, in: name, to: owner, request)
                    if batch.isSampled { querySamplers[name]?.noteChange(from: found.document, to: changed) }
                    batch.wrote(on: owner)
                    batch.wrote(on: found.shard)
                    running.work.update(found.shard) { $0.modified += 1 }
                    return true
                }
            }
        }
        let old: BSONDocument?
        do throws(CommandError) {
            old = try change(name, on: found.shard) { stored throws(CommandError) in
                if let options = stored.options, !request.bypassesValidation {
                    try options.check(changed, replacing: found.document)
                }
                return try stored.replace(found.record, with: changed)
            }
        } catch {
            throw error.hasCode(.duplicateKey) ? error.duringPlan(of: request) : error
        }
        record(
            .update, in: name, changed, target: ["_id": found.document["_id"] ?? .null], on: found.shard,
            undo: old.map { .restore($0, at: found.record) }, as: .update(style, before: found.document))
        if batch.isSampled { querySamplers[name]?.noteChange(from: found.document, to: changed) }
        batch.wrote(on: found.shard)
        running.work.update(found.shard) { $0.modified += 1 }
        return true
    }

    private static func arrayInKey(of document: BSONDocument, _ pattern: ShardKeyPattern) -> CommandError? {
        pattern.fields.first { document.value(at: $0.path)?.array != nil }.map {
            CommandError(
                .notSingleValueField,
                "After applying the update to the document, the field '\($0.name)' was found to be an array or "
                    + "array descendant.")
        }
    }

    /// Moves a document whose shard key changed: both shards are written, or neither.
    private mutating func move(
        _ changed: BSONDocument, of found: FoundDocument, in name: Namespace, to owner: ShardID,
        _ request: CommandRequest
    ) throws(CommandError) {
        if running.transaction == nil, let error = arbiterError(preparingOn: [found.shard, owner]) {
            throw Self.failedMove(error)
        }
        let id: RecordID
        do throws(CommandError) {
            id = try change(name, on: owner) { stored throws(CommandError) in
                if let options = stored.options, !request.bypassesValidation {
                    try options.check(changed, replacing: found.document)
                }
                return try stored.insert(changed)
            }
        } catch {
            throw error.hasCode(.duplicateKey) ? Self.refusedMove(error) : error
        }
        try remove(found, from: name)
        record(.insert, in: name, changed, on: owner, undo: .remove(id), as: .insert)
        running.convertStatementToTransaction()
    }

    /// The server inserts the moved document in a transaction and names the probable cause of a duplicate `_id`.
    private static func refusedMove(_ error: CommandError) -> CommandError {
        let cause = error.inside("During insert stage of updating a shard key")
        guard error.extra?["keyPattern"]?.document?.firstKey == "_id" else { return failedMove(cause) }
        return cause.inside(
            "Failed to update document's shard key field. There is either an orphan for this document or _id for "
                + "this collection is not globally unique.")
    }

    private static func failedMove(_ error: CommandError) -> CommandError {
        error.inside(
            "Update operation was converted into a distributed transaction because the document being updated would "
                + "move shards and that transaction failed.")
    }

    mutating func remove(_ found: FoundDocument, from name: Namespace) throws(CommandError) {
        let old = try change(name, on: found.shard) { stored throws(CommandError) in stored.remove(found.record) }
        record(
            .delete, in: name, ["_id": found.document["_id"] ?? .null], on: found.shard,
            undo: old.map { .restore($0, at: found.record) }, as: .delete(found.document))
        running.work.update(found.shard) { $0.deleted += 1 }
    }
}

extension BSONDocument {
    /// Whether an update command has more than one statement.
    fileprivate var hasSeveralUpdates: Bool {
        withCursor { cursor in
            guard cursor.find("updates"), cursor.type == .array else { return false }
            var statements = cursor.nested
            return statements.next() && statements.next()
        }
    }
}

/// A write that changes a shard key may have to run on two shards, for which the router needs a transaction number.
extension Cluster {
    /// - Throws: IllegalOperation (20).
    func requireTransactionNumber(toChangeKey request: CommandRequest) throws(CommandError) {
        guard lacksTransactionNumber(request) else { return }
        let error = CommandError.illegalOperation(
            "Must run update to shard key field in a multi-statement transaction or with retryWrites: true.")
        throw error.duringPlan(of: request)
    }

    /// Refuses an upsert whose document belongs on another shard than the one that its filter targets.
    ///
    /// - Throws: IllegalOperation (20).
    mutating func requireTransactionNumber(
        toUpsert document: BSONDocument, matching matcher: Matcher, into name: Namespace, _ route: WriteRoute,
        _ request: CommandRequest
    ) throws(CommandError) {
        guard lacksTransactionNumber(request), isSharded(name),
            let key = catalog.collections[name]?.pattern.key(fixedBy: matcher)
        else { return }
        guard try shardOwning(name, key: key, router: request.router) != route.shard(for: document) else { return }
        throw .illegalOperation(
            "The upsert document could not be inserted onto the shard targeted by the query, since its shard key "
                + "belongs on a different shard. Cross-shard upserts are only allowed when running in a transaction or "
                + "with retryWrites: true.")
    }

    private func lacksTransactionNumber(_ request: CommandRequest) -> Bool {
        request.session?.number == nil && request.isOnRouter
    }
}
