import BSON
import ShardCluster

/// Shard keys, bounds and filters as they are typed in the shell.
enum ShardKeyText {
    private static let maxValueLength = 24
    private static let maxFields = 4

    /// `{ customer: { $gte: 100 } }`
    static func document(_ document: BSONDocument, depth: Int = 0) -> String {
        guard !document.isEmpty else { return "{}" }
        let fields = document.prefix(maxFields).map { "\(shortened($0.key)): \(text($0.value, depth: depth))" }
        return "{ " + fields.joined(separator: ", ") + (document.count > maxFields ? ", \u{2026} }" : " }")
    }

    /// The value of a bound's first field, or "after FR" for `{ country: "FR", customer: MaxKey }`.
    static func short(_ bound: BSONDocument) -> String {
        guard let first = bound.firstValue else { return "" }
        let isAfter = first != .maxKey && Array(bound.prefix(2)).last?.value == .maxKey
        return (isAfter ? "after " : "") + (first.string.map(shortened) ?? text(first, depth: 1))
    }

    static func interval(_ range: ShardKeyRange) -> String {
        "\(document(range.min.document)) to \(document(range.max.document))"
    }

    static func shortInterval(_ range: ShardKeyRange) -> String {
        let (low, high) = (short(range.min.document), short(range.max.document))
        return low == high || high == "after " + low ? low : "\(low) \u{2013} \(high)"
    }

    /// An id derived from the upper bound, which is unchanged when the balancer splits off the lower part of a chunk.
    static func id(of segment: KeyAxis.Segment) -> String {
        let hash = segment.range.max.key.bytes.reduce(2_166_136_261 as UInt32) { ($0 ^ UInt32($1)) &* 16_777_619 }
        return "r" + String(hash, radix: 36)
    }

    /// A bound as shell code; nil if a value is too long or has no simple literal.
    static func code(_ bound: BSONDocument) -> ShellCode? {
        var fields: ShellCode?
        for (name, value) in bound {
            let literal: ShellCode
            switch value {
            case .minKey: literal = "MinKey()"
            case .maxKey: literal = "MaxKey()"
            case .int32(let number): literal = "\(number)"
            case .int64(let number): literal = "NumberLong(\(String(number)))"
            case .string(let text) where text.utf8.count <= 100: literal = "\(text)"
            default: return nil
            }
            let field: ShellCode = "\(name): \(literal)"
            fields = fields.map { "\($0), \(field)" } ?? field
        }
        return fields.map { "{ \($0) }" }
    }

    private static func text(_ value: BSONValue, depth: Int) -> String {
        switch value {
        case .minKey: "MinKey"
        case .maxKey: "MaxKey"
        case .document(let inner): depth < 1 ? document(inner, depth: depth + 1) : "{\u{2026}}"
        case .string(let text): "\"\(shortened(text))\""
        case .objectID(let id): "ObjectId(\u{2026}\(id.hex.suffix(6)))"
        default: shortened(ExtendedJSON.relaxed(value))
        }
    }

    private static func shortened(_ text: String) -> String {
        // One character can have any number of combining marks.
        let start = String(text.unicodeScalars.prefix(4 * maxValueLength)).prefix(maxValueLength)
        return start.utf8.count == text.utf8.count ? text : start + "\u{2026}"
    }
}
