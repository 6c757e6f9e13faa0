import BSON
import QueryLanguage

/// One element of an update command's `updates`.
struct UpdateStatement: Sendable {
    let matcher: Matcher
    let update: UpdateExpression
    /// Shared by the oplog entries of all its writes.
    let style: UpdateStyle
    let isMulti: Bool
    let isUpsert: Bool
    /// Decides which match a single update changes: the first in this order.
    let sort: BSONDocument?
    let hint: BSONValue?
    let constants: ExpressionConstants

    init(
        _ statement: BSONDocument, constants outer: ExpressionConstants
    ) throws(CommandError) {
        let arguments = try CommandArguments(
            statement: statement, at: "update.updates",
            fields: ["q", "u", "multi", "upsert", "arrayFilters", "hint", "c", "collation", "sort"])
        let filter = try arguments.require(try arguments.document("q"), "q")
        let change = try arguments.require(arguments["u"], "u")
        var constants = outer
        if let collation = try arguments.collation() { constants.collation = collation }
        let own = try arguments.document("c")
        for (key, value) in own ?? [:] { constants.variables[key] = value }
        self.constants = constants
        matcher = try Matcher(filter, constants: constants)
        update = try UpdateExpression(
            change, arrayFilters: try arguments.documents("arrayFilters"), constants: constants)
        style = update.style
        isMulti = try arguments.bool("multi") ?? false
        isUpsert = try arguments.bool("upsert") ?? false
        if isUpsert { try matcher.checkUpsert() }
        sort = try arguments.document("sort")
        hint = arguments["hint"]
        guard !isMulti || sort == nil else { throw .failedToParse("Cannot specify sort with multi=true") }
        if own != nil, change.array == nil {
            throw .location(51198, "Constant values may only be specified for pipeline updates")
        }
        if isMulti, update.isReplacement {
            throw .failedToParse("multi update is not supported for replacement-style update")
        }
    }

    /// The update part of a findAndModify, which finds the document itself.
    init(matcher: Matcher, update: UpdateExpression, isUpsert: Bool, constants: ExpressionConstants) {
        self.matcher = matcher
        self.update = update
        style = update.style
        isMulti = false
        self.isUpsert = isUpsert
        sort = nil
        hint = nil
        self.constants = constants
    }

    /// The document of an upsert.
    func newDocument() throws(CommandError) -> BSONDocument {
        try update.newDocument(for: matcher, constants: constants)
    }

    func changed(_ document: BSONDocument) throws(CommandError) -> BSONDocument {
        try update.apply(to: document, matchedBy: matcher, constants: constants)
    }
}

extension CommandError {
    /// findAndModify names itself in the errors of its update; the update command reports the cause alone.
    func duringPlan(of request: CommandRequest) -> CommandError {
        request.name == "findAndModify" ? inside("Plan executor error during findAndModify") : self
    }
}
