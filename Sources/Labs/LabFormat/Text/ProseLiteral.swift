/// Keeps a value from being read as Markdown, wherever it is inserted: in a code span, a table cell or a link.
///
/// Backslashes would not work in all these places, so the value is written in hex digits between two annotation marks,
/// which Unicode reserves for internal use.
package enum ProseLiteral {
    private static let opening: Unicode.Scalar = "\u{FFF9}"
    private static let closing: Unicode.Scalar = "\u{FFFB}"

    /// Encodes a value. Plain words and numbers are unchanged.
    package static func quoted(_ value: String) -> String {
        guard !isInert(value) else { return value }
        let digits = value.utf8.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }
        return "\(opening)\(digits.joined())\(closing)"
    }

    /// The text with its quoted values restored.
    package static func unquoted(_ text: String) -> String {
        guard text.containsBytes(of: "\u{FFF9}") else { return text }
        var result: [UInt8] = []
        var isQuoted = false
        var high: UInt8?
        for scalar in text.unicodeScalars {
            if scalar == opening || scalar == closing {
                (isQuoted, high) = (scalar == opening, nil)
            } else if isQuoted, let digit = Character(scalar).hexDigitValue {
                if let high { result.append(high << 4 | UInt8(digit)) }
                high = high == nil ? UInt8(digit) : nil
            } else {
                result += scalar.utf8
            }
        }
        return String(decoding: result, as: UTF8.self)
    }

    /// False if nothing in the text can start inline markup.
    static func mayHaveMarkup(_ text: String) -> Bool {
        text.utf8.contains { "*_`~[]<&\\@\n".utf8.contains($0) } || text.containsBytes(of: "://")
            || text.containsBytes(of: "www.")
    }

    private static func isInert(_ value: String) -> Bool {
        guard let first = value.utf8.first, let last = value.utf8.last else { return true }
        return Byte.isAlphanumeric(first) && Byte.isAlphanumeric(last) && !mayHaveMarkup(value)
            && value.utf8.allSatisfy { Byte.isAlphanumeric($0) || "-.,".utf8.contains($0) }
    }
}
