/// One statement, with its placeholders numbered from 1 in a database's own notation.
struct ParsedStatement: Sendable, Equatable {
    enum Placeholder: Sendable, Hashable {
        /// A zero-based index into the arguments.
        case position(Int)
        case name(String)
    }

    private(set) var text = ""
    private(set) var placeholders: [Placeholder] = []

    /// Splits SQL at semicolons. It may contain `?`, `?1`, `:name` and text in single quotes, but no comments.
    static func all(in sql: String, dialect: Dialect) -> [ParsedStatement] {
        var statements: [ParsedStatement] = []
        var (current, rest) = (ParsedStatement(), sql.unicodeScalars[...])
        var (nextPosition, isQuoted) = (0, false)
        while let scalar = rest.popFirst() {
            if scalar == "'" { isQuoted.toggle() }
            switch scalar {
            case ";" where !isQuoted:
                statements.append(exchange(&current, with: ParsedStatement()))
            case "?" where !isQuoted:
                let position: Int = Int(takeWord(from: &rest)).map { $0 - 1 } ?? nextPosition
                nextPosition = max(nextPosition, position + 1)
                current.add(.position(position), dialect)
            case ":" where !isQuoted && rest.first == ":":
                current.text += "::"
                rest.removeFirst()
            case ":" where !isQuoted:
                current.add(.name(takeWord(from: &rest)), dialect)
            default:
                current.text.unicodeScalars.append(scalar)
            }
        }
        return (statements + [current]).filter { !$0.text.allSatisfy(\.isWhitespace) }
    }

    private static func takeWord(from rest: inout Substring.UnicodeScalarView) -> String {
        let word = rest.prefix { $0.properties.isAlphabetic || ("0"..."9").contains($0) || $0 == "_" }
        rest = rest[word.endIndex...]
        return String(word)
    }

    private mutating func add(_ placeholder: Placeholder, _ dialect: Dialect) {
        let index: Int = placeholders.firstIndex(of: placeholder) ?? placeholders.count
        if index == placeholders.count { placeholders.append(placeholder) }
        text += dialect.placeholder(index + 1)
    }
}
