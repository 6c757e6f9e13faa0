import BSON
import QueryLanguage

/// The query of a find, count, distinct or write, or of a pipeline's leading stages.
struct FindQuery: Sendable {
    enum Answer: Sendable, Hashable {
        case documents
        case count(skip: Int, limit: Int)
        case distinct(FieldPath)
        /// The number of documents, for a pipeline that only counts.
        case number
        /// One document per value of a field, for a `$group`.
        case distinctGroup(DistinctGroup)
    }

    /// What is returned of each document found.
    enum Form: Sendable, Hashable {
        case document
        /// returnKey: the index key, empty without an index.
        case key
        /// showRecordId: the document with `$recordId`.
        case withRecordID
    }

    var answer = Answer.documents
    var matcher: Matcher
    var sort: SortPattern?
    var projection: Projection?
    /// The projection as given.
    var projected = BSONDocument()
    /// The only paths that the later stages of a pipeline read; nil if they need whole documents.
    var neededFields: [String]?
    var skip = 0
    var limit: Int?
    var hint: BSONValue?
    var limits: IndexLimits?
    var form = Form.document
    var constants = ExpressionConstants.none

    init(_ matcher: Matcher) { self.matcher = matcher }

    /// The query of a write that changes one document: the first match in sort order.
    ///
    /// - Throws: BadValue (2).
    init(firstOf matcher: Matcher, sort order: BSONDocument?, hint: BSONValue?) throws(CommandError) {
        self.init(matcher)
        self.hint = hint
        guard let order, !order.isEmpty else { return }
        sort = try SortPattern(order).collated(by: matcher.collation)
        limit = 1
        try followScan(as: order)
    }

    /// Turns a sort by `$natural` into the equivalent hint.
    ///
    /// - Throws: BadValue (2) for an index hint.
    mutating func followScan(as order: BSONDocument?) throws(CommandError) {
        guard let order, sort?.isNatural == true else { return }
        guard hint == nil || isNatural else {
            throw .badValue("Cannot use a $natural sort together with an index hint")
        }
        hint = .document(order)
    }

    var isCount: Bool { if case .count = answer { true } else { false } }

    /// Whether only the number of documents matters.
    var isCounting: Bool { isCount || answer == .number }

    /// The paths that the answer is made of; nil if it needs whole documents.
    var shownFields: [String]? { isCounting ? [] : neededFields ?? projection?.inclusions }

    /// The number of matches up to the last one that is returned.
    var reach: Int { limit.map { $0 > .max - skip ? .max : $0 + skip } ?? .max }

    /// The query as the shards get it. If there are several, the router skips.
    func sent(to source: ReadSource) -> FindQuery {
        guard skip > 0, source.parts.count > 1 else { return self }
        var query = self
        query.skip = 0
        if limit != nil { query.limit = reach }
        return query
    }

    /// Whether `$natural` requires a collection scan.
    var isNatural: Bool { hint?.document?.first?.key == "$natural" }

    /// Whether the collection scan is to run backwards.
    var isBackwards: Bool { isNatural && (hint?.document?.first?.value.double ?? 1) < 0 && (sort?.isNatural ?? true) }
}

/// Execution statistics of a read on one shard.
struct ReadStatistics: Sendable {
    var keysExamined = 0
    var documentsExamined = 0
    var returned = 0

    /// Adds a multiple of what another read has examined.
    mutating func add(_ other: ReadStatistics, times factor: Double = 1) {
        keysExamined += Int(Double(other.keysExamined) * factor)
        documentsExamined += Int(Double(other.documentsExamined) * factor)
    }
}

/// The first documents of a query's result.
struct ReadResult: Sendable {
    var documents: [BSONDocument]
    var isExhausted: Bool
    /// One for each part of the source.
    var statistics: [ReadStatistics]
    var plans: [AccessPlan]
}
