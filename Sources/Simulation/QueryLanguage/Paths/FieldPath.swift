import BSON

/// A dotted path such as `a.b.0`, split once.
package struct FieldPath: Sendable, Hashable {
    package let parts: [String]

    package init(_ text: String) {
        parts =
            text.utf8.contains(UInt8(ascii: "."))
            ? text.split(separator: ".", omittingEmptySubsequences: false).map(String.init) : [text]
    }

    package init(parts: [String]) { self.parts = parts }

    package var text: String { parts.count == 1 ? parts[0] : parts.joined(separator: ".") }

    /// Whether a component after the first one may name a position in an array, as in `a.0`.
    package var hasPosition: Bool { parts.dropFirst().contains { Self.arrayIndex($0) != nil } }

    package static func == (a: FieldPath, b: FieldPath) -> Bool { a.parts.count == b.parts.count && a.isPrefix(of: b) }

    package func isPrefix(of other: FieldPath) -> Bool {
        guard parts.count <= other.parts.count else { return false }
        for place in parts.indices where !parts[place].hasSameBytes(as: other.parts[place]) { return false }
        return true
    }

    /// A path component as an array position: digits without a leading zero.
    package static func arrayIndex(_ part: String) -> Int? {
        let digits = part.utf8
        guard let first = digits.first, digits.count <= 9 else { return nil }
        if first == UInt8(ascii: "0"), digits.count > 1 { return nil }
        var index = 0
        for digit in digits {
            guard digit >= UInt8(ascii: "0"), digit <= UInt8(ascii: "9") else { return nil }
            index = index * 10 + Int(digit - UInt8(ascii: "0"))
        }
        return index
    }
}

extension FieldPath {
    /// A path of an expression, projection, sort or stage.
    ///
    /// - Throws: 40352 for an empty text, 40353 for a dot at the end, 15998 for an empty name, 16410 for one that begins with
    ///   `$` and is not a field of a DBRef.
    init(checking text: String) throws(CommandError) {
        guard !text.isEmpty else { throw .location(40352, "FieldPath cannot be constructed with empty string") }
        self.init(text)
        guard parts.last?.isEmpty == false else { throw .location(40353, "FieldPath must not end with a '.'.") }
        let advice = "Consider using $getField or $setField for a field path with '.' or '$'."
        for part in parts {
            if part.isEmpty {
                throw CommandError.location(15998, "FieldPath field names may not be empty strings.").inside(advice)
            }
            if FieldNames.startsWithDollar(part), !FieldNames.isDBRefField(part) {
                throw CommandError.location(16410, "FieldPath field names may not start with '$', given '\(part)'.")
                    .inside(advice)
            }
        }
        guard parts.count <= BSONLimits.depth else {
            throw .overflow("FieldPath is too long")
        }
    }
}
