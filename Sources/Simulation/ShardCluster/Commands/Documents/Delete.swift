import BSON
import QueryLanguage

extension Cluster {
    /// delete: each statement deletes the first match (limit 1) or all (limit 0).
    mutating func delete(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: WriteBatch.deleteFields)
        let name = try request.namespace()
        let statements = try WriteBatch.statements(arguments, "deletes")
        for statement in statements { _ = try Self.deletion(statement) }
        let isOrdered = try arguments.bool("ordered") ?? true
        let constants = try constants(arguments, on: name)
        var batch = WriteBatch()
        for (index, statement) in statements.enumerated() {
            running.work.begin(statement: statement)
            sample(write: statement, on: name, request)
            do throws(CommandError) {
                try runOnce(delete: statement, from: name, constants, request, &batch, index: index)
            } catch {
                if endsCommand(error, request) || error.isBlocked { throw error }
                batch.fail(index, error)
                if isOrdered { break }
            }
        }
        let reply: BSONDocument = ["n": .int32(Int32(clamping: batch.matched))]
        let fields = batch.finishing(reply)
        return .reply(success(fields), latency: batch.latency)
    }

    /// Runs a statement, unless it is a retry of one that was executed.
    private mutating func runOnce(
        delete statement: BSONDocument, from name: Namespace, _ constants: ExpressionConstants,
        _ request: CommandRequest, _ batch: inout WriteBatch, index: Int
    ) throws(CommandError) {
        guard let id = request.statement(index) else {
            return try run(delete: statement, from: name, constants, request, &batch)
        }
        if statement["limit"]?.int64 == 0 { throw .notRetryable("limit=0") }
        if !isNew(id) {
            let matcher = try Self.deletion(statement).matcher(constants)
            let targets = try targets(of: matcher, in: name, request)
            if let result = try earlierResult(of: id, on: targets) {
                return batch.repeated(id, result, index: index)
            }
        }
        let before = batch.matched
        running.beginStatement(id)
        try run(delete: statement, from: name, constants, request, &batch)
        // The router reports one document, even if several shards had the `_id`.
        batch.matched = min(batch.matched, before + 1)
        let count = batch.matched - before
        remember(StatementResult(matched: Int32(clamping: count)))
    }

    /// Parses a delete statement. A malformed one fails the whole command.
    private static func deletion(_ statement: BSONDocument) throws(CommandError) -> Deletion {
        let arguments = try CommandArguments(
            statement: statement, at: "delete.deletes", fields: ["q", "limit", "hint", "collation"])
        let filter = try arguments.require(try arguments.document("q"), "q")
        let limit = try arguments.require(try arguments.integer("limit"), "limit")
        guard limit == 0 || limit == 1 else {
            throw .failedToParse("The limit field in delete objects must be 0 or 1. Got \(limit)")
        }
        return Deletion(arguments: arguments, filter: filter, limit: limit)
    }

    private mutating func run(
        delete statement: BSONDocument, from name: Namespace, _ constants: ExpressionConstants,
        _ request: CommandRequest, _ batch: inout WriteBatch
    ) throws(CommandError) {
        let deletion = try Self.deletion(statement)
        let (matcher, limit) = (try deletion.matcher(constants), deletion.limit)
        if name.database == "config" {
            batch.matched += try deleteConfig(name, matcher, limit: Int(limit))
            return
        }
        try requireWritable(name)
        var found: [FoundDocument] = []
        if limit == 0 {
            found = try findAll(name, matcher, hint: effectiveHint(statement["hint"]), request, &batch)
        } else {
            var query = FindQuery(matcher)
            query.hint = effectiveHint(statement["hint"])
            found = try findForSingleWrite(name, query, isUpsert: false, request, &batch)
        }
        for document in found {
            try remove(document, from: name)
            batch.wrote(on: document.shard)
        }
        batch.matched += found.count
    }
}

/// One element of a delete command's `deletes`.
private struct Deletion {
    let arguments: CommandArguments
    let filter: BSONDocument
    let limit: Int64

    func matcher(_ outer: ExpressionConstants) throws(CommandError) -> Matcher {
        var constants = outer
        if let collation = try arguments.collation() { constants.collation = collation }
        return try Matcher(filter, constants: constants)
    }
}
