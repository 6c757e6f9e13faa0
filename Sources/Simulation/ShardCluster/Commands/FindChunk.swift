import BSON
import QueryLanguage

/// The errors of a command that selects a chunk by `find` or by `bounds`. Each command has its own wording, and some
/// have no error codes.
struct ChunkChoice {
    /// The errors when neither `find` nor `bounds` is given, and when both are.
    let none: CommandError
    let both: CommandError
    /// Nil where the server gives no error code.
    let keyCode: Int32?
    let boundsCode: Int32?
    let chunkCode: Int32?

    static let split = ChunkChoice(
        none: .withoutCode("need to specify find/bounds or middle"),
        both: .withoutCode("cannot specify bounds and find at the same time"), keyCode: nil, boundsCode: nil,
        chunkCode: nil)
    static let moveChunk = ChunkChoice(
        none: .invalidOptions("need to specify query or bounds"),
        both: .invalidOptions("cannot specify bounds and query at the same time"), keyCode: 656_450,
        boundsCode: 656_451, chunkCode: 656_452)
    static let clearJumboFlag = ChunkChoice(
        none: .invalidOptions("need to specify find or bounds"),
        both: .invalidOptions("cannot specify bounds and find at the same time"), keyCode: 51260, boundsCode: 51261,
        chunkCode: 51261)

    func error(_ code: Int32?, _ message: String) -> CommandError {
        code.map { .location($0, message) } ?? .withoutCode(message)
    }

    /// Reads a document field. For split, an empty document counts as missing.
    func document(_ field: String, _ arguments: CommandArguments) throws(CommandError) -> BSONDocument? {
        guard keyCode == nil else { return try arguments.document(field) }
        guard let value = arguments[field] else { return nil }
        guard let document = value.document else { throw wrongType(field, "object", value) }
        return document.isEmpty ? nil : document
    }

    func bounds(_ arguments: CommandArguments) throws(CommandError) -> [BSONValue]? {
        guard let bounds = try array(arguments) else { return nil }
        guard bounds.count == 2 else {
            throw keyCode == nil
                ? .withoutCode(bounds.count < 2 ? "upper bound not specified" : "only two bounds may be specified")
                : .invalidOptions("bounds can only have exactly 2 elements")
        }
        return bounds
    }

    private func array(_ arguments: CommandArguments) throws(CommandError) -> [BSONValue]? {
        guard keyCode == nil else { return try arguments.array("bounds") }
        guard let value = arguments["bounds"] else { return nil }
        guard let array = value.array else { throw wrongType("bounds", "array", value) }
        return array
    }

    private func wrongType(_ field: String, _ type: String, _ value: BSONValue) -> CommandError {
        .withoutCode("wrong type for '\(field)' field, expected \(type), found \(field): \(value.serverText)")
    }
}

extension Cluster {
    /// The chunk given by `find` (a query that fixes the shard key) or by `bounds` (exactly both).
    func chunkIndex(
        _ arguments: CommandArguments, of entry: CollectionEntry, for choice: ChunkChoice
    ) throws(CommandError) -> Int {
        switch (try choice.document("find", arguments), try choice.bounds(arguments)) {
        case (let find?, nil):
            guard let key = try shardKey(find, entry.pattern) else {
                throw choice.error(choice.keyCode, "no shard key found in chunk query \(find.serverText)")
            }
            return entry.chunks.index(containing: key)
        case (nil, let bounds?):
            let ordered = bounds.map { $0.document.map { BSONValue.document(entry.pattern.ordered($0)) } ?? $0 }
            guard let range = entry.pattern.range(ordered) else {
                throw choice.error(choice.boundsCode, entry.pattern.invalidBounds(bounds))
            }
            guard let index = entry.chunks.index(of: range) else {
                throw choice.error(choice.chunkCode, "no chunk found with the shard key bounds \(text(range))")
            }
            return index
        case (nil, nil): throw choice.none
        case (.some, .some): throw choice.both
        }
    }

    private func shardKey(_ find: BSONDocument, _ pattern: ShardKeyPattern) throws(CommandError) -> KeyString? {
        pattern.key(fixedBy: try Matcher(find))
    }
}

extension ShardKeyPattern {
    /// A complete shard key with its fields in the pattern's order. Any other document is returned unchanged.
    func ordered(_ key: BSONDocument) -> BSONDocument {
        let values = fields.compactMap { field in key[field.name].map { (field.name, $0) } }
        return values.count == fields.count && key.count == fields.count ? BSONDocument(values) : key
    }

    /// A range from two documents; nil if they do not fit the pattern.
    func range(_ bounds: [BSONValue]) -> ShardKeyRange? {
        guard let low = bounds[0].document, let high = bounds[1].document, let min = try? bound(low),
            let max = try? bound(high), !min.hasArray, !max.hasArray
        else { return nil }
        return ShardKeyRange(min: min, max: max)
    }

    func invalidBounds(_ bounds: [BSONValue]) -> String {
        "shard key bounds [\(bounds[0].serverText),\(bounds[1].serverText)) are not valid for shard key pattern "
            + document.serverText
    }
}
