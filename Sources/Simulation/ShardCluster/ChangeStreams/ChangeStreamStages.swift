import BSON
import QueryLanguage
import SimKernel

/// The stages after `$changeStream`. Each works on one event at a time.
struct ChangeStreamStages: Sendable {
    private let pipeline: Pipeline
    private let constants: ExpressionConstants
    private let splitsLargeEvents: Bool

    private static let splitStage = "$changeStreamSplitLargeEvent"
    private static let permitted = [
        "$match", "$project", "$addFields", "$set", "$unset", "$replaceRoot", "$replaceWith", "$redact",
    ]
    /// Leaves room for a fragment's `_id` and `splitEvent`.
    private static let fragmentBytes = BSONLimits.documentBytes - 256

    /// - Throws: IllegalOperation (20) for a stage that needs more than one event, and the errors of the stages.
    init(_ given: [BSONValue], _ constants: ExpressionConstants) throws(CommandError) {
        var stages = given
        let split = stages.firstIndex { $0.document?.firstKey == Self.splitStage }
        if let split {
            guard stages[split].document?.firstValue?.document?.isEmpty == true else {
                throw .location(7_182_800, "\(Self.splitStage) spec should be an empty object")
            }
            guard split == stages.count - 1 else {
                throw .location(7_182_802, "\(Self.splitStage) must be the last stage in the pipeline")
            }
            stages.removeLast()
        }
        pipeline = try Pipeline(stages, variables: constants.variables.keys, constants: constants)
        for name in stages.compactMap({ $0.document?.firstKey }) where !Self.permitted.contains(name) {
            throw .illegalOperation("\(name) is not permitted in a $changeStream pipeline")
        }
        self.constants = constants
        splitsLargeEvents = split != nil
    }

    /// What the client receives of an event: nothing, one document, or the fragments of a large one.
    ///
    /// - Throws: ChangeStreamFatalError (280) if a stage changed `_id`, BSONObjectTooLarge (10334).
    func results(
        of event: BSONDocument, _ token: ResumeToken
    ) throws(CommandError) -> [(token: ResumeToken, document: BSONDocument)] {
        var result = event
        if !pipeline.stages.isEmpty {
            // None of the permitted stages reads collections or samples.
            let environment = PipelineEnvironment(
                constants: constants, budget: StepBudget(), chance: Generator(seed: 0))
            guard let changed = try pipeline.results(of: [event], environment).first else { return [] }
            guard changed.agrees(with: event, on: "_id") else { throw Self.changedID(changed["_id"], token) }
            result = changed
        }
        guard result.bytes.count > BSONLimits.documentBytes else { return [(token, result)] }
        guard splitsLargeEvents else { throw Self.tooLarge(result.bytes.count) }
        return try Self.fragments(of: result, token)
    }

    /// Splits an event between its top-level fields.
    private static func fragments(
        of event: BSONDocument, _ token: ResumeToken
    ) throws(CommandError) -> [(token: ResumeToken, document: BSONDocument)] {
        var parts = [BSONDocument()]
        for (name, value) in event where name != "_id" {
            let field = BSONDocument([(name, value)])
            guard field.bytes.count <= BSONLimits.documentBytes + 1_024 else { throw tooLarge(field.bytes.count) }
            if let last = parts.last, !last.isEmpty, last.bytes.count + field.bytes.count > fragmentBytes {
                parts.append(BSONDocument())
            }
            parts[parts.count - 1].append(fieldsOf: field)
        }
        return parts.enumerated().map { index, part in
            var own = token
            if index < parts.count - 1 { own.fragment = UInt8(clamping: index + 1) }
            var document: BSONDocument = [
                "_id": own.value, "splitEvent": ["fragment": .integer(index + 1), "of": .integer(parts.count)],
            ]
            document.append(fieldsOf: part)
            return (own, document)
        }
    }

    private static func tooLarge(_ bytes: Int) -> CommandError {
        .bsonObjectTooLarge("BSONObj size: \(bytes) is invalid. Size must be between 0 and \(BSONLimits.documentBytes)")
    }

    private static func changedID(_ id: BSONValue?, _ token: ResumeToken) -> CommandError {
        let found: BSONDocument = id.map { ["_id": $0] } ?? [:]
        return .changeStreamFatal(
            "Encountered an event whose _id field, which contains the resume token, was modified by the pipeline. "
                + "Modifying the _id field of an event makes it impossible to resume the stream from that point. Only "
                + "transformations that retain the unmodified _id field are allowed. Expected: "
                + "{ _id: \(token.value.serverText) } but found: \(found.serverText)")
    }
}
