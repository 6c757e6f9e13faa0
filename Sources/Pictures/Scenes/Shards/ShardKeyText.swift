import BSON
import ShardCluster

/// Shard keys, bounds and filters as they are typed in the shell.
enum ShardKeyText {
    private static let maxValueLength = 24
    private static let maxFields = 4
    private static let maxBoundBytes = 1_024

    /// `{ customer: { $gte: 100 } }`
    static func document(_ document: BSONDocument, depth: Int = 0) -> String {
        guard !document.isEmpty else { return "{}" }
        let fields = document.prefix(maxFields).map { "\(shortened($0.key)): \(text($0.value, depth: depth))" }
        return "{ " + fields.joined(separator: ", ") + (document.count > maxFields ? ", \u{2026} }" : " }")
    }

    /// A value without quotes. Of an ObjectId, only the end.
    static func plain(_ value: BSONValue) -> String {
        if case .objectID(let id) = value { return "\u{2026}\(id.hex.suffix(6))" }
        return value.string.map(shortened) ?? text(value, depth: 1)
    }

    static func interval(_ range: ShardKeyRange) -> String {
        "\(document(range.min.document)) to \(document(range.max.document))"
    }

    /// An id derived from the upper bound, which is unchanged when the balancer splits off the lower part of a chunk.
    static func id(of segment: KeyAxis.Segment) -> String { id(of: segment.range.max) }

    static func id(of bound: KeyBound) -> String {
        let hash = bound.key.bytes.reduce(2_166_136_261 as UInt32) { ($0 ^ UInt32($1)) &* 16_777_619 }
        return "r" + String(hash, radix: 36)
    }

    /// A bound as shell code; nil if it is too long for a menu.
    static func code(_ bound: BSONDocument) -> ShellCode? {
        guard bound.bytes.count <= maxBoundBytes else { return nil }
        var fields: ShellCode?
        for (name, value) in bound {
            let literal: ShellCode
            switch value {
            case .minKey: literal = "MinKey()"
            case .maxKey: literal = "MaxKey()"
            case .int32(let number): literal = "\(number)"
            case .int64(let number): literal = "NumberLong(\(String(number)))"
            case .string(let text): literal = "\(text)"
            case .null: literal = "null"
            case .bool(let flag): literal = flag ? "true" : "false"
            case .double(let number) where number.isFinite: literal = ShellCode(stringLiteral: String(number))
            case .objectID(let id): literal = "ObjectId(\(id.hex))"
            case .date(let ms):
                literal = CalendarTime.text(milliseconds: ms).map { "ISODate(\($0))" } ?? "new Date(\(ms))"
            default: literal = "EJSON.parse(\(ExtendedJSON.canonical(value)), { relaxed: false })"
            }
            let isWord = !name.isEmpty && name.allSatisfy { $0.isASCII && ($0.isLetter || $0 == "_") }
            let key: ShellCode = isWord ? ShellCode(stringLiteral: name) : "\(name)"
            let field: ShellCode = "\(key): \(literal)"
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
        case .date(let ms): date(ms)
        case .decimal128(let number): shortened(number.description)
        default: shortened(ExtendedJSON.relaxed(value))
        }
    }

    /// "2026-03-01 14:30:00"
    private static func date(_ ms: Int64) -> String {
        guard let text = CalendarTime.text(milliseconds: ms) else { return "Date(\(ms))" }
        return String(text.prefix(19).map { $0 == "T" ? " " : $0 }).replacing(" 00:00:00", with: "")
    }

    private static func shortened(_ text: String) -> String {
        // One character can have any number of combining marks.
        let start = String(text.unicodeScalars.prefix(4 * maxValueLength)).prefix(maxValueLength)
        return start.utf8.count == text.utf8.count ? text : start + "\u{2026}"
    }
}
