/// An error of libyaml in plain words.
package struct YAMLMistake: Error {
    package let message: String
    package let remedy: String
    package let mark: YAMLNode.Mark
    /// Whether an unquoted value contains a colon.
    package private(set) var isColonInValue: Bool = false

    private static let colonInValue: String = "mapping values are not allowed"

    init(_ message: String, _ remedy: String, at mark: YAMLNode.Mark) {
        self.message = message
        self.remedy = remedy
        self.mark = mark
    }

    /// libyaml has no codes for its problems, so they are recognised by their texts.
    init(problem: String, at mark: YAMLNode.Mark, context: (text: String, mark: YAMLNode.Mark)?) {
        let texts = problem + "\n" + (context?.text ?? "")
        guard let (part, message, remedy, isAtContext) = Self.table.first(where: { texts.firstRange(of: $0.0) != nil })
        else {
            self.init("Invalid YAML: \(problem)", "Write lines of `key: value`", at: mark)
            return
        }
        self.init(message, remedy, at: isAtContext ? context?.mark ?? mark : mark)
        isColonInValue = part == Self.colonInValue
    }

    init(controlCharacter code: Int32, after text: some Collection<UInt8>) {
        let lines = text.split(separator: ASCII.lineFeed, omittingEmptySubsequences: false)
        let column = lines.last.map { String(decoding: $0, as: UTF8.self).unicodeScalars.count } ?? 0
        let digits = String(code, radix: 16, uppercase: true)
        let name = "U+" + String(repeating: "0", count: max(4 - digits.count, 0)) + digits
        let mark = YAMLNode.Mark(line: lines.count, column: column + 1)
        self.init("The control character \(name) is not allowed", "Delete it", at: mark)
    }

    /// Part of libyaml's problem or context, message, remedy, and whether to report the context's position.
    private static let table: [(String, String, String, Bool)] = [
        ("scanning an alias", "A value that starts with `*` is read as a YAML alias", "Put the value in quotes", true),
        (
            colonInValue, "An unquoted value cannot contain a colon followed by a space",
            "Put the whole value in quotes", false
        ),
        (
            "cannot start any token", "A value cannot start with this character",
            "Put the value in quotes; indent with spaces, not tabs", false
        ),
        ("found unexpected end of stream", "Unclosed quote", "Add the closing quote", true),
        ("found unexpected document indicator", "Unclosed quote", "Add the closing quote", true),
        (
            "while parsing a flow mapping", "The { is not closed", "Add the closing }, and separate keys with commas",
            true
        ),
        (
            "while parsing a flow sequence", "The [ is not closed",
            "Add the closing ], and separate values with commas", true
        ),
        (
            "could not find expected ':'", "Expected `key: value` on this line",
            "Add a colon and a space after the key",
            true
        ),
        (
            "did not find expected key", "Expected a key on this line",
            "Give all keys of a mapping the same indentation, and quote the whole value if it contains quotes",
            false
        ),
        (
            "did not find expected '-' indicator", "Expected a list entry on this line",
            "Start each entry with `- `, at the same indentation", false
        ),
        (
            "unknown escape character", "Unknown YAML escape sequence", "Put the value in single quotes",
            false
        ),
        ("found unexpected ':'", "Missing space after a colon", "Add a space after the colon", false),
        ("incompatible YAML document", "This YAML version is not supported", "Remove the line `%YAML`", false),
        ("block sequence entries are not allowed", "A list cannot start here", "Start it on the next line", false),
    ]
}
