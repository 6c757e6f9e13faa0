import BSON
import QueryLanguage

/// The start of a pipeline, which decides its shards and its index.
struct SampleFind {
    private(set) var filter: BSONDocument = [:]
    private(set) var sort: BSONDocument = [:]
    /// Whether a later stage reads a collection, and so can ask other shards.
    private(set) var hasJoin: Bool = false
    /// `skip` and `limit`, if it has them.
    private var paging: BSONDocument = [:]

    init() {}

    init(startOf whole: Pipeline) throws(CommandError) {
        if let stage = whole.outputName { throw .badValue("A query must only read, but \(stage) writes.") }
        let pipeline = try whole.optimised()
        hasJoin = whole.hasJoin
        filter = pipeline.leadingFilter
        for (index, stage) in pipeline.afterLeadingFilter.stages.enumerated() where !paging.contains("limit") {
            switch stage {
            case .sort(let pattern) where index == 0:
                sort = BSONDocument(pattern.fields.map { ($0.path.text, $0.isDescending ? -1 : 1) })
            case .skip(let count) where paging.isEmpty: paging.append("skip", .integer(count))
            case .limit(let count): paging.append("limit", .integer(count))
            default: return
            }
        }
    }

    /// The fields of the command `find`.
    var fields: BSONDocument {
        var fields: BSONDocument = ["filter": .document(filter)]
        if !sort.isEmpty { fields.append("sort", .document(sort)) }
        fields.append(fieldsOf: paging)
        return fields
    }

    /// Such as `.find({ a: 1 }).limit(5)`.
    var calls: String { fields.map { ".\($0.key == "filter" ? "find" : $0.key)(\($0.value.shellLiteral))" }.joined() }
}
