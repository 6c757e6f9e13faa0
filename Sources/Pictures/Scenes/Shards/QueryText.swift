import BSON
import ShardCluster

/// The last query in words.
struct QueryText {
    let query: KeyAxis.Query
    let pattern: ShardKeyPattern

    private static let maxValues = 3
    private static let maxConditions = 3

    /// "zip 91000 to 91999". Of many conditions, those on the shard key come first, because they decide the route.
    var filter: String {
        guard let conditions = query.conditions else { return ShardKeyText.document(query.filter) }
        guard !conditions.isEmpty else { return "all documents" }
        guard conditions.count > Self.maxConditions else { return conditions.map(Self.text).joined(separator: ", ") }
        let onKey = pattern.fields.flatMap { field in conditions.filter { $0.field == field.name } }
        let shown = (onKey + conditions.filter { !onKey.contains($0) }).prefix(Self.maxConditions)
        return shown.map(Self.text).joined(separator: ", ") + ", \u{2026}"
    }

    /// Why the router cannot limit the query to some keys; nil if it can, or if the query wants everything.
    var obstacle: String? {
        guard query.spans == nil, let conditions = query.conditions, !conditions.isEmpty else { return nil }
        let first: ShardKeyPattern.Field = pattern.fields[0]
        if conditions.contains(where: { $0.field == first.name }) {
            return first.hashed ? "hashing scatters neighbouring values" : nil
        }
        let name: String = ShardKeyText.plain(.string(first.name))
        return "it does not filter on \(name)" + (pattern.fields.count > 1 ? ", the first field" : "")
    }

    private static func text(_ condition: KeyAxis.Condition) -> String {
        func operand(_ kind: KeyAxis.Condition.Operator, after word: String = "") -> String? {
            condition.operands[kind].map { word + ShardKeyText.plain($0) }
        }
        let field: String = ShardKeyText.plain(.string(condition.field))
        if let value = operand(.equal) { return "\(field) = \(value)" }
        if let values = condition.operands[.oneOf]?.array {
            guard (1...maxValues).contains(values.count) else { return "\(values.count) values of \(field)" }
            return field + " = " + values.map(ShardKeyText.plain).joined(separator: " or ")
        }
        if let low = operand(.atLeast), let high = operand(.atMost) { return "\(field) \(low) to \(high)" }
        let limits: [String?] = [
            operand(.atLeast, after: "from "), operand(.above, after: "above "), operand(.atMost, after: "up to "),
            operand(.below, after: "below "),
        ]
        return field + " " + limits.compactMap { $0 }.joined(separator: " and ")
    }
}
