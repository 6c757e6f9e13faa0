package import BSON
import SimKernel

/// A command's update: a replacement, operators or a pipeline.
package struct UpdateExpression: Sendable {
    enum Form: Sendable {
        case replacement(BSONDocument)
        case operators([UpdateOperation])
        case pipeline([DocumentStage])
    }

    let form: Form
    let arrayFilters: ArrayFilters

    /// Throws the server's error for invalid operators and operands.
    package init(
        _ update: BSONValue, arrayFilters: [BSONDocument] = [], constants: ExpressionConstants = .none
    ) throws(CommandError) {
        self.arrayFilters = try ArrayFilters(arrayFilters, constants.collation)
        switch update {
        case .array(let stages):
            guard arrayFilters.isEmpty else {
                throw .failedToParse("arrayFilters may not be specified for pipeline-style updates")
            }
            form = .pipeline(try Self.pipeline(stages, constants))
        case .document(let document):
            if let first = document.first?.key, FieldNames.startsWithDollar(first) {
                let operations = try UpdateParser.operations(document)
                try self.arrayFilters.check(operations, update: document)
                form = .operators(operations)
            } else {
                form = .replacement(document)
            }
        default:
            throw .failedToParse("Update argument must be either an object or an array")
        }
    }

    package var isReplacement: Bool {
        if case .replacement = form { true } else { false }
    }

    /// Whether the server writes the document even if the update changes nothing. It skips a replacement only if that
    /// is identical, `_id` included.
    package func alwaysWrites(_ document: BSONDocument) -> Bool {
        if case .replacement(let new) = form { new != document } else { false }
    }

    private static func pipeline(
        _ stages: [BSONValue], _ constants: ExpressionConstants
    ) throws(CommandError) -> [DocumentStage] {
        var result: [DocumentStage] = []
        for stage in stages {
            guard let document = stage.document else {
                throw .typeMismatch("Each element of the 'pipeline' array must be an object")
            }
            guard let (name, operand) = document.first, document.count == 1 else {
                throw .location(40323, "A pipeline stage specification object must contain exactly one field.")
            }
            guard let parsed = try DocumentStage(name, operand, variables: constants.variables.keys) else {
                throw .invalidOptions("\(name) is not allowed to be used within an update")
            }
            result.append(parsed)
        }
        return result
    }

    /// The updated document; equal to the old one if nothing changes. Throws `ImmutableField` for a changed `_id`.
    ///
    /// - Parameter matcher: The query's filter, which determines the positional `$`.
    package func apply(
        to document: BSONDocument, matchedBy matcher: Matcher? = nil, isUpsertInsert: Bool = false,
        constants: ExpressionConstants = .none
    ) throws(CommandError) -> BSONDocument {
        let result = try updated(document, matcher, isUpsertInsert: isUpsertInsert, constants)
        try WorkMeter.charge(
            writing: 2 + document.bytes.count / 1_024,
            addedBytes: min(result.bytes.count, BSONLimits.documentBytes) - document.bytes.count)
        return result
    }

    private func updated(
        _ document: BSONDocument, _ matcher: Matcher?, isUpsertInsert: Bool, _ constants: ExpressionConstants
    ) throws(CommandError) -> BSONDocument {
        switch form {
        case .replacement(let new):
            if !isUpsertInsert { try Self.checkNames(of: new) }
            return try replaced(document, by: new)
        case .pipeline(let stages):
            var result = document
            try WorkMeter.charge(stages.count / 8)
            for stage in stages { result = try stage.apply(to: result, constants) }
            return try replaced(document, by: result)
        case .operators(let operations):
            var run = UpdateRun(
                original: document, matcher: matcher, filters: arrayFilters, isInsert: isUpsertInsert,
                constants: constants)
            let result = try run.apply(operations)
            guard result.bytes.count <= BSONLimits.documentBytes else { throw Self.tooLarge }
            return result
        }
    }

    /// An upsert may insert fields that begin with a dollar; a replacement may not.
    private static func checkNames(of document: BSONDocument) throws(CommandError) {
        for key in document.keys where FieldNames.startsWithDollar(key) {
            throw CommandError(
                .dollarPrefixedFieldName,
                "The dollar ($) prefixed field '\(key)' in '\(key)' is not allowed in the context of an update's "
                    + "replacement document. Consider using an aggregation pipeline with $replaceWith.")
        }
    }

    private func replaced(_ document: BSONDocument, by new: BSONDocument) throws(CommandError) -> BSONDocument {
        guard let id = document["_id"] else { return new }
        guard let given = new["_id"] else {
            var result: BSONDocument = ["_id": id]
            for (key, value) in new { result.append(key, value) }
            return result
        }
        guard BSONValue.compare(given, id) == 0 else { throw Self.alteredID(given) }
        if new.first?.key == "_id" { return new }
        var result: BSONDocument = ["_id": given]
        for (key, value) in new where key != "_id" { result.append(key, value) }
        return result
    }

    static let tooLarge = CommandError.bsonObjectTooLarge(
        "Resulting document after update is larger than \(BSONLimits.documentBytes)")

    static func alteredID(_ id: BSONValue) -> CommandError {
        CommandError(
            .immutableField,
            "After applying the update, the (immutable) field '_id' was found to have been altered to _id: \(id.serverText)"
        )
    }
}
