package import BSON
import QueryLanguage
import ShardCluster

/// How a router would send a query under a shard key.
package struct QueryRouting: Sendable {
    package enum Kind: String, Sendable {
        case one, range, all
    }

    package let kind: Kind
    /// The share of the chunks that the query needs for a typical value, and for the most frequent one.
    package let typical: Double
    package let mostFrequent: Double
    /// Such as `tenant "acme"`; nil if the query takes no values from documents.
    package let frequentValue: String?
    /// The query's filter with typical values.
    package let example: BSONDocument
}

/// A filter or a pipeline, whose `$$doc` values come from the sample.
struct SampleQuery {
    /// The fields that it filters on.
    private(set) var fields: [String] = []
    private let template: QueryTemplate
    private let sample: KeySample
    private var sources: [SampleColumn] = []
    /// The position of a document that has all values.
    private var usable: Int = 0

    private static let triedValues: Int = 15

    init(_ query: BSONValue, on sample: KeySample) throws(CommandError) {
        self.sample = sample
        guard let stages = query.document == nil ? query.array : [["$match": query]] else {
            throw .badValue("A query must be a filter or a pipeline, not \(query.excerpt).")
        }
        template = QueryTemplate(
            namespace: Namespace("test", "sample"), filter: ["stages": .array(stages)], options: [:], newest: nil)
        if let warning = template.warning { throw .badValue(warning) }
        for path in template.paths { sources.append(try sample.column(path.joined(separator: "."))) }
        guard let position = sample.documents.lastIndex(where: template.hasValues) else {
            throw .badValue("No document has all the values that \(query.excerpt) needs.")
        }
        usable = position
        let conditions = try filter(at: position)
        for name in Self.fields(of: conditions) where !fields.contains(name) {
            do {
                fields.append(try sample.column(name).name)
            } catch {
                // A query may well ask for a field that is rare, or for its absence.
                let allowsMissing = try Matcher([name: conditions[name] ?? .null]).matches([:])
                guard allowsMissing || sample.suggestion(for: name) == nil else { throw error }
                sample.note(error.message)
            }
        }
    }

    func routing(by pattern: ShardKeyPattern, bounds: [KeyBound]) throws(CommandError) -> QueryRouting {
        let source = sources.first { $0.name == pattern.fields[0].name } ?? sources.first
        var positions: [Int] = []
        var frequent = usable
        if let ranking = source?.ranged {
            func newest(_ rank: Int) -> Int? {
                ranking.positions(rank).suffix(100).last { template.hasValues(in: sample.documents[$0]) }
            }
            positions = (0..<ranking.count).spaced(Self.triedValues).compactMap(newest)
            // Null sorts first, and may stand for documents that lack the field.
            let ranks = (0..<ranking.count).dropFirst(newest(0) == nil ? 1 : 0)
            frequent = ranks.max { ranking.frequency($0) < ranking.frequency($1) }.flatMap(newest) ?? usable
        }
        var routes: [(kind: QueryRouting.Kind, share: Double, filter: BSONDocument)] = []
        for position in (positions.isEmpty ? [usable] : positions) + [frequent] {
            let filter = try filter(at: position)
            let (kind, share) = Self.route(try Matcher(filter), by: pattern, bounds: bounds)
            routes.append((kind, share, filter))
        }
        let busiest = routes.removeLast()
        let typical = routes.sorted { $0.share < $1.share }[(routes.count - 1) / 2]
        return QueryRouting(
            kind: typical.kind, typical: typical.share, mostFrequent: busiest.share,
            frequentValue: source.map { "\($0.name) \($0.values[frequent].excerpt)" }, example: typical.filter)
    }

    private func filter(at position: Int) throws(CommandError) -> BSONDocument {
        let filled = template.filled { sample.documents[position].value(at: $0) ?? .null }
        return try Pipeline(filled.firstValue?.array ?? []).movingFiltersForward().leadingFilter
    }

    private static func route(_ matcher: Matcher, by pattern: ShardKeyPattern, bounds: [KeyBound])
        -> (QueryRouting.Kind, Double)
    {
        let ranges = KeyRange.merged(pattern.ranges(targetedBy: matcher) ?? [.all])
        if let first = ranges.first, first.low < KeyString(.minKey).afterPrefix, first.high > KeyString(.maxKey) {
            return (.all, 1)
        }
        let chunks = zip(bounds, bounds.dropFirst()).count { low, high in
            ranges.contains { $0.low < high.key && low.key < $0.high }
        }
        let isPoint = ranges.count == 1 && ranges[0] == .prefix(ranges[0].low)
        return (isPoint ? .one : .range, Double(max(chunks, 1)) / Double(bounds.count - 1))
    }

    private static func fields(of filter: BSONDocument) -> [String] {
        filter.flatMap { name, value in
            name.hasPrefix("$") ? (value.array ?? []).compactMap(\.document).flatMap(fields) : [name]
        }
    }
}
