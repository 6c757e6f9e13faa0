import BSON
import QueryLanguage

extension Cluster {
    /// findAndModify: updates or removes the first match in sort order, and returns it as it was before or after the
    /// change.
    mutating func findAndModify(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request,
            fields: [
                "query", "sort", "update", "remove", "new", "upsert", "fields", "arrayFilters", "hint", "let",
                "bypassDocumentValidation", "bypassEmptyTsReplacement", "collation", "stmtId",
            ])
        let name = try request.namespace()
        try requireWritable(name)
        let removes = try arguments.bool("remove") ?? false
        let showsNew = try arguments.bool("new") ?? false
        let isUpsert = try arguments.bool("upsert") ?? false
        try Self.check(removes, showsNew, isUpsert, arguments)
        let constants = try constants(arguments, on: name)
        let matcher = try Matcher(try arguments.document("query") ?? [:], constants: constants)
        if isUpsert { try matcher.checkUpsert() }
        let query = try FindQuery(
            firstOf: matcher, sort: try arguments.document("sort"), hint: effectiveHint(arguments["hint"]))
        var shown = Shown(matcher: matcher, constants: constants)
        if let fields = try arguments.document("fields"), !fields.isEmpty {
            shown.projection = try Projection(find: fields, variables: constants.variables.keys)
        }
        var batch = WriteBatch()
        let reply: BSONDocument
        if let id = request.statement(0) {
            let targets = try targets(of: matcher, in: name, request)
            let earlier: StatementResult?
            do throws(CommandError) { earlier = try earlierResult(of: id, on: targets) } catch {
                throw reported(error, ofWriteTo: name, matching: matcher, request)
            }
            if let known = earlier?.reply {
                var known = known
                known.append("retriedStmtId", .int32(id.statement))
                return .reply(success(known), latency: batch.latency)
            }
            running.beginStatement(id)
        }
        batch.isSampled = sample(write: nil, on: name, request)
        if removes {
            reply = try remove(query, from: name, shown, request, &batch)
        } else {
            let filters = try arguments.documents("arrayFilters")
            let statement = UpdateStatement(
                matcher: matcher,
                update: try UpdateExpression(arguments["update"] ?? .null, arrayFilters: filters, constants: constants),
                isUpsert: isUpsert, constants: constants)
            do throws(CommandError) {
                reply = try modify(query, statement, in: name, showsNew ? .after : .before, shown, request, &batch)
            } catch {
                let cause = error.hasCode(.documentValidationFailure) ? error.duringPlan(of: request) : error
                throw reported(cause, ofWriteTo: name, matching: matcher, request)
            }
        }
        remember(StatementResult(reply: reply))
        return .reply(success(reply), latency: batch.latency)
    }

    private static func check(
        _ removes: Bool, _ showsNew: Bool, _ isUpsert: Bool, _ arguments: CommandArguments
    ) throws(CommandError) {
        let hasUpdate = arguments["update"] != nil
        guard removes || hasUpdate else {
            throw .failedToParse("Either an update or remove=true must be specified")
        }
        guard removes else { return }
        guard !hasUpdate else { throw .failedToParse("Cannot specify both an update and remove=true") }
        guard !isUpsert else { throw .failedToParse("Cannot specify both upsert=true and remove=true") }
        guard !showsNew else {
            throw .failedToParse(
                "Cannot specify both new=true and remove=true; 'remove' always returns the deleted document")
        }
        guard arguments["arrayFilters"] == nil else {
            throw .failedToParse("Cannot specify arrayFilters and remove=true")
        }
    }

    private mutating func remove(
        _ query: FindQuery, from name: Namespace, _ shown: Shown, _ request: CommandRequest, _ batch: inout WriteBatch
    ) throws(CommandError) -> BSONDocument {
        guard let found = try findOne(name, query, request, &batch) else {
            return ["lastErrorObject": ["n": 0], "value": .null]
        }
        let value = try shown.document(found.document)
        try remove(found, from: name)
        batch.wrote(on: found.shard)
        return ["lastErrorObject": ["n": 1], "value": value]
    }

    private mutating func modify(
        _ query: FindQuery, _ statement: UpdateStatement, in name: Namespace, _ moment: Shown.Moment, _ shown: Shown,
        _ request: CommandRequest, _ batch: inout WriteBatch
    ) throws(CommandError) -> BSONDocument {
        if let found = try findOne(name, query, request, &batch) {
            let changed: BSONDocument
            do throws(CommandError) { changed = try statement.changed(found.document) } catch {
                throw error.duringPlan(of: request)
            }
            let value = try shown.document(moment == .after ? changed : found.document)
            _ = try store(
                changed, for: found, by: statement.style, in: name, isMulti: false,
                isForced: statement.update.alwaysWrites(found.document), request, &batch)
            return ["lastErrorObject": ["n": 1, "updatedExisting": true], "value": value]
        }
        guard statement.isUpsert else {
            return ["lastErrorObject": ["n": 0, "updatedExisting": false], "value": .null]
        }
        let id = try upsert(statement, into: name, request, &batch)
        var value = BSONValue.null
        if moment == .after {
            let byID = try Matcher(["_id": id], constants: .comparing(by: defaultCollation(of: name)))
            let source = try source(of: name, for: byID, request)
            let inserted = try source.read(FindQuery(byID), first: 1, StepBudget())
            value =
                try inserted.documents.first.map { (document) throws(CommandError) in try shown.document(document) }
                ?? .null
        }
        return ["lastErrorObject": ["n": 1, "updatedExisting": false, "upserted": id], "value": value]
    }

    /// Builds the document that findAndModify returns.
    private struct Shown {
        enum Moment { case before, after }

        let matcher: Matcher
        let constants: ExpressionConstants
        var projection: Projection?

        func document(_ document: BSONDocument) throws(CommandError) -> BSONValue {
            guard let projection else { return .document(document) }
            let projected = try projection.apply(to: document, matcher: matcher, constants: constants)
            try OpenCursor.checkSize(ofResult: projected)
            return .document(projected)
        }
    }
}
