import BSON

extension FieldBounds {
    /// `$regex`: strings with the pattern's prefix, and the stored regular expression that equals the pattern.
    static func bounds(of pattern: Pattern) -> FieldBounds {
        let start = PatternPrefix(pattern.source)
        let own = ValueInterval.point(.regex(pattern.source))
        let texts = start.text.isEmpty ? ValueInterval.texts : ValueInterval(texts: start.text)
        return FieldBounds([texts, own], isExact: start.isWhole)
    }
}

extension ValueInterval {
    /// All strings.
    fileprivate static let texts = ValueInterval(.string(""), true, .document([:]), false)

    /// The strings with a prefix: up to the prefix with its last character incremented.
    fileprivate init(texts prefix: String) {
        var end = Array(prefix.unicodeScalars)
        let last = end.popLast()?.value ?? 0
        // Surrogates are not characters, so U+E000 follows U+D7FF.
        guard let next = Unicode.Scalar(last == 0xD7FF ? 0xE000 : last + 1) else {
            self.init(.string(prefix), true, .document([:]), false)
            return
        }
        var high = String.UnicodeScalarView(end)
        high.append(next)
        self.init(.string(prefix), true, .string(String(high)), false)
    }
}

/// The prefix of every string that a pattern can match, by the server's rules.
struct PatternPrefix: Sendable, Hashable {
    private(set) var text = ""
    /// Whether every string with the prefix matches.
    private(set) var isWhole = false

    private static let stops: Set<Unicode.Scalar> = ["^", "$", ".", "[", "(", ")", "+"]
    private static let optional: Set<Unicode.Scalar> = ["*", "?", "{"]

    /// Only patterns that start with `^` (without option m) or `\A`, have no alternatives and no option except m have a
    /// prefix.
    init(_ pattern: BSONRegex) {
        guard pattern.options.allSatisfy({ $0 == "m" }) else { return }
        var rest = pattern.pattern.unicodeScalars[...]
        if rest.starts(with: "\\A".unicodeScalars) {
            rest = rest.dropFirst(2)
        } else if rest.first == "^", pattern.options.isEmpty {
            rest = rest.dropFirst()
        } else {
            return
        }
        guard !rest.contains("|") else { return }
        read(rest)
    }

    private mutating func read(_ pattern: Substring.UnicodeScalarView) {
        var rest = pattern
        var found = String.UnicodeScalarView()
        defer { text = String(found) }
        while let next = rest.popFirst() {
            if Self.stops.contains(next) { return }
            if Self.optional.contains(next) {
                if !found.isEmpty { found.removeLast() }
                return
            }
            guard next == "\\" else {
                found.append(next)
                continue
            }
            // An escaped letter or digit has a special meaning.
            guard let escaped = rest.popFirst(), !Self.isASCIIAlphanumeric(escaped) else { return }
            found.append(escaped)
        }
        isWhole = !found.isEmpty
    }

    private static func isASCIIAlphanumeric(_ scalar: Unicode.Scalar) -> Bool {
        scalar.isASCII && (scalar.properties.isAlphabetic || scalar.properties.numericType != nil)
    }
}
