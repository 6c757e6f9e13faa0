/// The numbers and escapes that Go's templates accept.
enum GoLiteral {
    private static let radixes: [String: Int] = ["0x": 16, "0o": 8, "0b": 2]

    static func isNumber(_ text: String) -> Bool {
        let text = text.lowercased()
        guard text.hasSuffix("i") else {
            return isInteger(text) || text.contains(where: ".ep".contains) && isFloat(text)
        }
        let parts = text.dropLast()
        if isFloat(String(parts)) { return true }
        guard let sign = parts.lastIndex(where: "+-".contains) else { return false }
        return isFloat(String(parts[..<sign])) && isFloat(String(parts[sign...]))
    }

    /// Removes what follows a backslash, and returns whether it is valid between these quotes.
    static func takeEscape(from rest: inout ArraySlice<Unicode.Scalar>, quote: Unicode.Scalar) -> Bool {
        func takeDigits(_ count: Int, radix: Int) -> UInt32? {
            let digits = rest.prefix(count)
            guard digits.count == count, digits.allSatisfy(\.properties.isASCIIHexDigit) else { return nil }
            rest.removeFirst(count)
            return UInt32(String(String.UnicodeScalarView(digits)), radix: radix)
        }
        if let byte = rest.first, ("0"..."7").contains(byte) { return (takeDigits(3, radix: 8) ?? .max) <= 255 }
        guard let letter = rest.popFirst() else { return false }
        switch letter {
        case "x": return takeDigits(2, radix: 16) != nil
        case "u": return takeDigits(4, radix: 16).flatMap(Unicode.Scalar.init) != nil
        case "U": return takeDigits(8, radix: 16).flatMap(Unicode.Scalar.init) != nil
        default: return letter == quote || "abfnrtv\\".unicodeScalars.contains(letter)
        }
    }

    private static func isInteger(_ text: String) -> Bool {
        guard let text = withoutUnderscores(text) else { return false }
        let sign = text.prefix(1).filter("+-".contains)
        let unsigned = text.dropFirst(sign.count)
        let named = radixes[String(unsigned.prefix(2))]
        let digits = unsigned.dropFirst(named == nil ? 0 : 2)
        let radix = named ?? (digits.hasPrefix("0") ? 8 : 10)
        guard !digits.contains(where: "+-".contains) else { return false }
        return sign.isEmpty ? UInt64(digits, radix: radix) != nil : Int64(sign + digits, radix: radix) != nil
    }

    private static func isFloat(_ text: String) -> Bool {
        guard let text = withoutUnderscores(text), !text.contains("x") || text.contains("p") else { return false }
        return Double(text)?.isFinite ?? false
    }

    /// Returns nil unless each underscore separates two digits, or follows the prefix of a radix.
    private static func withoutUnderscores(_ text: String) -> String? {
        let groups = text.split(separator: "_", omittingEmptySubsequences: false)
        let digits = text.contains("x") ? "0123456789abcdef" : "0123456789"
        let isValid = zip(groups, groups.dropFirst()).allSatisfy { before, after in
            guard let last = before.last, let first = after.first, digits.contains(first) else { return false }
            return digits.contains(last) || radixes[String(before.drop(while: "+-".contains))] != nil
        }
        return isValid ? groups.joined() : nil
    }
}
