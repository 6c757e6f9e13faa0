import BSON
import QueryLanguage
import SimKernel

/// A read, or one statement of a write, that was sampled for analyzeShardKey.
struct SampledQuery: Sendable {
    let id: BSONBinary
    let time: Micros
    let commandName: String
    /// As `$listSampledQueries` shows it.
    let command: BSONDocument
    /// Hashes of the paths whose values the write has changed.
    var changedPaths: Set<UInt64> = []

    var bytes: Int { command.bytes.count + 16 * changedPaths.count }

    var statement: BSONDocument { (command["updates"] ?? command["deletes"])?.array?.first?.document ?? command }

    var isMulti: Bool { statement["multi"]?.truthy == true || statement["limit"]?.int64 == 0 }

    /// The keys whose owners would get the query; nil for all shards.
    ///
    /// - Parameter defaults: With the collection's collation.
    func ranges(of pattern: ShardKeyPattern, _ defaults: ExpressionConstants) throws(CommandError) -> [KeyRange]? {
        let statement = statement
        var constants = try defaults.evaluating(command["let"]?.document ?? [:])
        if let given = statement["collation"]?.document, !given.isEmpty { constants.collation = try Collation(given) }
        let filter = statement["filter"] ?? statement["query"] ?? statement["q"]
        let matcher = try Matcher(filter?.document ?? [:], constants: constants)
        // The server's analyzer takes the key of a replacement by `_id` from the new document.
        if let new = statement["u"]?.document, new.firstKey?.hasPrefix("$") != true, matcher.fixesID,
            statement["upsert"]?.truthy != true, pattern.key(fixedBy: matcher) == nil
        {
            let id = matcher.fixedPaths().first { $0.path.text == "_id" }?.value
            return [.prefix(try pattern.key(of: new.setting("_id", id)))]
        }
        return pattern.ranges(targetedBy: matcher)
    }

    func changes(_ pattern: ShardKeyPattern) -> Bool {
        pattern.fields.contains { changedPaths.contains($0.path.reduce(0, Self.path)) }
    }

    mutating func noteChange(from old: BSONDocument?, to new: BSONDocument?, at parent: UInt64 = 0) {
        var fields: [UInt64: (old: BSONValue?, new: BSONValue?)] = [:]
        for (name, value) in old ?? [:] { fields[Self.path(parent, name)] = (value, nil) }
        for (name, value) in new ?? [:] { fields[Self.path(parent, name), default: (nil, nil)].new = value }
        for (path, field) in fields where field.old != field.new {
            changedPaths.insert(path)
            noteChange(from: field.old?.document, to: field.new?.document, at: path)
        }
    }

    private static func path(_ parent: UInt64, _ name: String) -> UInt64 {
        var hash = TraceHash()
        hash.combine(parent)
        hash.combine(bytes: name.utf8)
        return hash.value
    }
}
