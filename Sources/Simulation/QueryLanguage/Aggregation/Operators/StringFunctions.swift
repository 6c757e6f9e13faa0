import BSON

/// String functions that count in bytes or scalars, as the operators do.
package enum StringFunctions {
    /// An operand of `$toLower` and similar operators as text: numbers and dates are converted, null is empty.
    static func coerced(_ value: BSONValue?) throws(CommandError) -> String {
        guard let value, !value.isNullish else { return "" }
        switch value {
        case .string(let text), .javascript(let text): return text
        case .int32, .int64, .double, .decimal128, .date: return try Conversion.string(value)
        default:
            throw .location(16007, "can't convert from BSON type \(value.typeName) to String")
        }
    }

    /// Changes ASCII letters only, as the server does.
    static func lowercased(_ text: String) -> String { mapped(text, from: 0x41...0x5A) { $0 + 32 } }
    static func uppercased(_ text: String) -> String { mapped(text, from: 0x61...0x7A) { $0 - 32 } }

    private static func mapped(_ text: String, from letters: ClosedRange<UInt8>, _ change: (UInt8) -> UInt8) -> String {
        String(decoding: text.utf8.map { letters.contains($0) ? change($0) : $0 }, as: UTF8.self)
    }

    static func isContinuation(_ byte: UInt8) -> Bool { byte & 0xC0 == 0x80 }

    /// - Throws: 16493 for a string that reaches the maximum size of a document.
    static func checkLength(_ bytes: Int) throws(CommandError) {
        guard bytes < BSONLimits.documentBytes else {
            throw .location(
                16493, "RCString too large. Requires size=\(bytes) < limit=\(BSONLimits.documentBytes)")
        }
    }

    /// Splits at up to `limit` occurrences of `separator`, which must not be empty.
    package static func split(_ text: String, by separator: String, limit: Int = .max) -> [String] {
        let bytes = Array(text.utf8)
        let search = TextSearch(Array(separator.utf8))
        var pieces: [String] = []
        var start = 0
        while pieces.count < limit, let place = search.firstMatchOffset(in: bytes, from: start) {
            pieces.append(String(decoding: bytes[start..<place], as: UTF8.self))
            start = place + search.needle.count
        }
        pieces.append(String(decoding: bytes[start...], as: UTF8.self))
        return pieces
    }

    /// What `$trim` removes by default.
    static let whiteSpace: [UInt32] =
        [0, 0x09, 0x0A, 0x0B, 0x0C, 0x0D, 0x20, 0xA0, 0x1680] + Array(0x2000...0x200A)
}
