import BSON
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
    /// The number of shards that it asks for those two values.
    package let shards: Int
    package let shardsForLargest: Int
    /// With the collection's size, `shards` is the mean over the documents, and this share of them asks several.
    package let severalShardsShare: Double?
    /// Whether it typically asks most shards.
    package let isScattered: Bool
}

/// A filter or a pipeline, whose `$$doc` values come from the sample.
struct SampleQuery {
    /// `chunks` are those of the sample, and `fullChunks` those of the whole collection if its size is known.
    private typealias Route = (kind: QueryRouting.Kind, chunks: Int, fullChunks: Int?)

    /// The fields that it filters on.
    private(set) var fields: [String] = []
    /// The query with typical values.
    private(set) var example: SampleFind = SampleFind()
    /// Whether it has only fixed values, and no document has them.
    private(set) var matchesNothing: Bool = false
    private let template: QueryTemplate
    private let sample: KeySample
    private var sources: [SampleColumn] = []
    /// The position of a document that has all values.
    private var usable: Int = 0

    private static let triedValues: Int = 15
    private static let triedDocuments: Int = 40
    private static let maxValueBytes: Int = 1_024

    init(_ query: BSONValue, on sample: KeySample) throws(CommandError) {
        self.sample = sample
        guard let stages = query.document == nil ? query.array : [["$match": query]] else {
            throw .badValue("A query must be a filter or a pipeline, not \(query.excerpt).")
        }
        template = QueryTemplate(
            namespace: Namespace("test", "sample"), filter: ["stages": .array(stages)], options: [:], newest: nil)
        if let warning = template.warning { throw .badValue(warning) }
        for path in template.paths {
            var column = try sample.column(path.joined(separator: "."))
            if column.arrays > 0 {
                column = SampleColumn(
                    column.name, values: sample.documents.map { BSONValue.document($0).first(at: path[...]) })
            }
            sources.append(column)
        }
        guard let position = sample.documents.indices.last(where: hasValues) else {
            throw .badValue("No document has all the values that \(query.excerpt) needs.")
        }
        usable = position
        let conditions = try find(at: position).filter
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
        try chooseExample()
    }

    func routing(in chunks: SampleChunks, bounds: [KeyBound]) throws(CommandError) -> QueryRouting {
        let source = sources.first { $0.name == chunks.pattern.fields[0].name } ?? sources.first
        let frequent = frequentPosition(of: source)
        func route(at position: Int) throws(CommandError) -> Route {
            self.route(try Matcher(find(at: position).filter), in: chunks, bounds: bounds)
        }
        let routes = try positions(of: source).map(route)
        let busiest = try route(at: frequent)
        let typical = routes.sorted { $0.chunks < $1.chunks }[(routes.count - 1) / 2]
        let total = Double(bounds.count - 1)
        var asked = Int(shards(for: typical).rounded())
        // Even the narrowest range can cross the border between two chunks.
        var isWide = typical.chunks > 2
        var severalShardsShare: Double?
        if typical.fullChunks != nil {
            let counts = try positionsByDocument(of: source).map(route).map(shards)
            asked = Int((counts.reduce(0, +) / Double(counts.count)).rounded())
            severalShardsShare = Double(counts.count { $0 > 1 }) / Double(counts.count)
            isWide = true
        }
        let asksMost = isWide && 2 * asked > sample.options.shards
        return QueryRouting(
            kind: typical.kind, typical: Double(typical.chunks) / total, mostFrequent: Double(busiest.chunks) / total,
            frequentValue: source.map { "\($0.name) \($0.values[frequent].excerpt)" }, shards: asked,
            shardsForLargest: Int(shards(for: busiest).rounded()), severalShardsShare: severalShardsShare,
            isScattered: typical.kind == .all || asksMost)
    }

    /// The query with the most frequent value of its first field; nil if it has only fixed values.
    func frequentExample() throws(CommandError) -> SampleFind? {
        sources.isEmpty ? nil : try find(at: frequentPosition(of: sources.first))
    }

    /// A document with the most frequent value.
    private func frequentPosition(of source: SampleColumn?) -> Int {
        guard let ranking = source?.ranged else { return usable }
        // Null sorts first, and may stand for documents that lack the field.
        let ranks = (0..<ranking.count).dropFirst(newest(0, in: ranking) == nil ? 1 : 0)
        return ranks.max { ranking.frequency($0) < ranking.frequency($1) }.flatMap { newest($0, in: ranking) } ?? usable
    }

    /// Takes a value of median frequency, if possible from a document that also meets the other conditions.
    private mutating func chooseExample() throws(CommandError) {
        var tried = positions(of: sources.first)
        if let ranking = sources.first?.ranged {
            tried.sort { ranking.frequency(ranking.ranks[$0]) < ranking.frequency(ranking.ranks[$1]) }
        }
        var matching: [Int] = []
        for position in tried where try Matcher(find(at: position).filter).matches(sample.documents[position]) {
            matching.append(position)
        }
        if !matching.isEmpty { tried = matching }
        example = try find(at: tried[tried.count / 2])
        guard sources.isEmpty else { return }
        let matcher = try Matcher(example.filter)
        let budget = StepBudget()
        for document in sample.documents {
            try budget.take(1 + matcher.root.termCount / 16)
            if try matcher.matches(document) { return }
        }
        matchesNothing = true
        sample.note(
            "No document matches \(BSONValue.document(example.filter).excerpt). Check its values and their types.")
    }

    /// Documents with different values, from the lowest to the highest.
    private func positions(of source: SampleColumn?) -> [Int] {
        guard let ranking = source?.ranged else { return [usable] }
        let found = (0..<ranking.count).spaced(Self.triedValues).compactMap { newest($0, in: ranking) }
        return found.isEmpty ? [usable] : found
    }

    /// Documents from the lowest value to the highest, among which a value occurs as often as in the sample.
    private func positionsByDocument(of source: SampleColumn?) -> [Int] {
        let sorted = source?.ranged.sorted ?? []
        let found = sorted.indices.spaced(Self.triedDocuments).map { sorted[$0] }.filter(hasValues)
        return found.isEmpty ? [usable] : found
    }

    private func newest(_ rank: Int, in ranking: Ranking) -> Int? {
        ranking.positions(rank).suffix(100).last(where: hasValues)
    }

    private func hasValues(at position: Int) -> Bool {
        var values = BSONDocument()
        return template.paths.allSatisfy { path in
            guard let value = BSONValue.document(sample.documents[position]).first(at: path[...]) else { return false }
            values.append("", value)
            return values.bytes.count <= Self.maxValueBytes
        }
    }

    private func find(at position: Int) throws(CommandError) -> SampleFind {
        let filled = template.filled { BSONValue.document(sample.documents[position]).first(at: $0[...]) ?? .null }
        return try SampleFind(startOf: Pipeline(filled.firstValue?.array ?? []))
    }

    private func route(_ matcher: Matcher, in all: SampleChunks, bounds: [KeyBound]) -> Route {
        let ranges = KeyRange.merged(all.pattern.ranges(targetedBy: matcher) ?? [.all])
        func covers(_ low: BSONValue, _ high: BSONValue) -> Bool {
            ranges.contains { $0.low < KeyString(low).afterPrefix && $0.high > KeyString(high) }
        }
        // A regular expression without a fixed prefix is limited only to strings.
        if covers(.minKey, .maxKey) || covers("", "\u{10FFFF}") { return (.all, bounds.count - 1, nil) }
        let chunks = zip(bounds, bounds.dropFirst()).count { low, high in
            ranges.contains { $0.low < high.key && low.key < $0.high }
        }
        let isPoint = ranges.count == 1 && ranges[0] == .prefix(ranges[0].low)
        // A long list of values is estimated well enough by the chunks that it touches.
        let sizeBytes = ranges.count <= SampleChunks.maxCount ? sample.options.sizeBytes : nil
        let full = sizeBytes.map { size in ranges.reduce(0) { $0 + all.fullChunks(in: $1, sizeBytes: size) } }
        let least = min(chunks, ranges.count)
        return (isPoint ? .one : .range, max(chunks, 1), full.map { max($0, least, 1) })
    }

    /// The expected number of shards, if each chunk is on a random one.
    private func shards(for route: Route) -> Double {
        let count = Double(sample.options.shards)
        guard route.kind != .all else { return count }
        // Further chunks make no difference.
        let chunks = min(route.fullChunks ?? route.chunks, 10 * sample.options.shards)
        let spared = (1..<chunks).reduce(count - 1) { left, _ in left - left / count }
        guard route.fullChunks == nil else { return count - spared }
        // A large cluster has more chunks than the sample, and a range takes at least its share of the shards.
        let share = count * Double(route.chunks - 1) / Double(SampleChunks.maxCount - 1)
        return max(count - spared, share)
    }

    private static func fields(of filter: BSONDocument) -> [String] {
        filter.flatMap { name, value in
            name.hasPrefix("$") ? (value.array ?? []).compactMap(\.document).flatMap(fields) : [name]
        }
    }
}

extension BSONValue {
    /// The value at a path. An array on the way stands for its first element that has one.
    fileprivate func first(at path: ArraySlice<String>) -> BSONValue? {
        guard let name = path.first else { return self }
        guard let elements = array else { return document?[name]?.first(at: path.dropFirst()) }
        if let index = Int(name), elements.indices.contains(index) {
            return elements[index].first(at: path.dropFirst())
        }
        for element in elements {
            if let value = element.first(at: path) { return value }
        }
        return nil
    }
}
