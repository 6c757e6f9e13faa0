package import BSON
import QueryLanguage

extension KeyAxis {
    package struct Query: Sendable, Equatable {
        package let filter: BSONDocument
        /// The filter, one entry per field. Nil if it has more than equalities, comparisons and `$in`.
        package let conditions: [Condition]?
        /// Indexes into `ShardingSnapshot.shards`.
        package let shards: [Int]
        /// The keys to which the router can limit the query; nil if it cannot limit it.
        package var spans: [Span]?
        /// Without `spans`, the positions of a sample of the matching documents.
        package var matches: [Place] = []

        static let maxMarks = 40
        static let maxExaminedDocuments = 8_000
    }

    package struct Condition: Sendable, Equatable {
        package enum Operator: String, Sendable {
            case equal = "$eq"
            case oneOf = "$in"
            case above = "$gt"
            case atLeast = "$gte"
            case below = "$lt"
            case atMost = "$lte"
        }

        package let field: String
        package private(set) var operands: [Operator: BSONValue] = [:]

        package init?(field: String, _ value: BSONValue) {
            guard !field.hasPrefix("$") else { return nil }
            self.field = field
            for (name, operand) in value.document ?? ["$eq": value] {
                guard let known = Operator(rawValue: name) else { return nil }
                for case .regex in operand.array ?? [operand] { return nil }
                operands[known] = operand
            }
            if operands.isEmpty { return nil }
        }
    }
}

extension Cluster {
    func query(_ filter: BSONDocument, on ruler: KeyRuler) -> KeyAxis.Query? {
        guard let matcher = try? Matcher(filter) else { return nil }
        let conditions = filter.compactMap { KeyAxis.Condition(field: $0.key, $0.value) }
        let asked = ruler.entry.table.shards(matching: matcher)
        var query = KeyAxis.Query(
            filter: filter, conditions: conditions.count == filter.count ? conditions : nil,
            shards: asked.compactMap(ruler.shards.firstIndex))
        if !matcher.root.isAlwaysFalse, let ranges = matcher.shardKeyRanges(for: ruler.entry.pattern.shape) {
            query.spans = Self.evenSample(of: ranges).map { span(from: $0.low, to: $0.high, on: ruler) }
        } else if query.conditions?.isEmpty == false {
            // Other operators could make each snapshot arbitrarily slow.
            let documents = storedDocuments(on: ruler, limit: KeyAxis.Query.maxExaminedDocuments) {
                (try? matcher.matches($0)) == true
            }
            query.matches = places(
                of: Self.evenSample(of: documents).compactMap { try? ruler.entry.pattern.key(of: $0) }, on: ruler)
        }
        return query
    }

    private static func evenSample<Item>(of items: [Item]) -> [Item] {
        let count = min(items.count, KeyAxis.Query.maxMarks)
        return (0..<count).map { items[$0 * items.count / count] }
    }
}
