import PromQL
import Wording

/// Splits a template into the tokens of Go's template language.
struct TemplateLexer {
    struct Token {
        enum Kind {
            /// The text between actions, without what `{{-` and `-}}` trim.
            case text
            case comment
            /// A keyword or a function.
            case name
            case variable
            case field
            /// Its text has the quotes and escapes.
            case string
            /// A number, a character, `true`, `false`, `nil` or the dot.
            case constant
            /// Braces, parentheses, a bar, a comma or an assignment.
            case symbol
        }

        let kind: Kind
        let text: String
        let offset: Int
        let followsSpace: Bool

        func isSymbol(_ symbol: String) -> Bool { kind == .symbol && text == symbol }
    }

    private var rest: ArraySlice<Unicode.Scalar>
    private var tokens: [Token] = []

    static func tokens(of text: String) throws(PromQLError) -> [Token] {
        var lexer = TemplateLexer(rest: Array(text.unicodeScalars)[...])
        while !lexer.rest.isEmpty { try lexer.readTextAndAction() }
        return lexer.tokens
    }

    private mutating func readTextAndAction() throws(PromQLError) {
        let start = rest.startIndex
        var text = String.UnicodeScalarView()
        while !rest.isEmpty, !begins(with: "{{") { text.append(rest.removeFirst()) }
        let opening = rest.startIndex
        let hasAction = take("{{")
        if rest.first == "-", rest.dropFirst().first.map(Self.isSpace) ?? false {
            rest.removeFirst(2)
            while let last = text.last, Self.isSpace(last) { text.removeLast() }
        }
        tokens.append(Token(kind: .text, text: String(text), offset: start, followsSpace: false))
        guard hasAction else { return }
        if take("/*") {
            while !rest.isEmpty, !take("*/") { rest.removeFirst() }
            guard takeClosingBraces() else { throw PromQLError("End this comment with */}}.", at: opening) }
            tokens.append(Token(kind: .comment, text: "", offset: opening, followsSpace: false))
            return
        }
        tokens.append(Token(kind: .symbol, text: "{{", offset: opening, followsSpace: false))
        try readAction(openedAt: opening)
    }

    private mutating func readAction(openedAt opening: Int) throws(PromQLError) {
        var followsSpace = false
        while true {
            let start = rest
            if takeClosingBraces() {
                tokens.append(Token(kind: .symbol, text: "}}", offset: start.startIndex, followsSpace: followsSpace))
                return
            }
            guard let first = rest.first, first != "}" else {
                throw PromQLError("This {{ is not closed.", at: opening, hint: "End it with }}.")
            }
            if Self.isSpace(first) {
                rest.removeFirst()
                followsSpace = true
                continue
            }
            let kind = try readToken(startingWith: first)
            tokens.append(
                Token(kind: kind, text: text(since: start), offset: start.startIndex, followsSpace: followsSpace))
            followsSpace = false
        }
    }

    private mutating func readToken(startingWith first: Unicode.Scalar) throws(PromQLError) -> Token.Kind {
        let start = rest
        let digits: ClosedRange<Unicode.Scalar> = "0"..."9"
        if [":=", "=", "|", "(", ")", ","].contains(where: { take($0) }) { return .symbol }
        if "\"`'".unicodeScalars.contains(first) {
            try readQuoted()
            return first == "'" ? .constant : .string
        }
        let afterSign = rest.dropFirst(first == "+" || first == "-" ? 1 : 0)
        if afterSign.dropFirst(afterSign.first == "." ? 1 : 0).first.map(digits.contains) ?? false {
            rest = rest.dropFirst().drop { Self.isAlphanumeric($0) || ".+-".unicodeScalars.contains($0) }
            guard GoLiteral.isNumber(text(since: start)) else {
                throw PromQLError("\(text(since: start)) is not a valid number.", at: start.startIndex)
            }
            return .constant
        }
        guard first == "$" || first == "." || Self.isAlphanumeric(first) else { throw unexpectedCharacter }
        rest = rest.dropFirst().drop(while: Self.isAlphanumeric)
        guard rest.first.map(" \t\r\n.,|:()}".unicodeScalars.contains) ?? true else { throw unexpectedCharacter }
        if [".", "true", "false", "nil"].contains(text(since: start)) { return .constant }
        if first == "$" { return .variable }
        return first == "." ? .field : .name
    }

    private mutating func readQuoted() throws(PromQLError) {
        let start = rest.startIndex
        let quote = rest.removeFirst()
        var length = 0
        while let scalar = rest.popFirst(), scalar != "\n" || quote == "`" {
            if scalar == quote {
                guard quote == "'", length != 1 else { return }
                break
            }
            if scalar == "\\", quote != "`", !GoLiteral.takeEscape(from: &rest, quote: quote) {
                throw PromQLError("This escape is not valid.", at: start, hint: #"Write \\ for a backslash."#)
            }
            length += 1
        }
        guard quote == "'" else { throw PromQLError("This string has no closing quote.", at: start) }
        throw PromQLError(
            "A string in a template needs double quotes.", at: start,
            hint: "Put single quotes around the whole value, as in '{{ printf \"%.2f\" $value }}'.")
    }

    private var unexpectedCharacter: PromQLError {
        let scalar = rest[rest.startIndex]
        if let invisible = InvisibleCharacter.name(of: scalar) {
            return PromQLError("\(invisible) is not allowed here.", at: rest.startIndex, hint: "Type this part again.")
        }
        let isInName = scalar == "-" && rest.dropFirst().first.map(\.properties.isAlphabetic) ?? false
        guard "+-*/%".unicodeScalars.contains(scalar), !isInName else {
            return PromQLError("\(scalar) is not allowed here.", at: rest.startIndex)
        }
        return PromQLError(
            "Templates have no arithmetic.", at: rest.startIndex,
            hint: "Calculate in expr, or use a function, as in $value | humanizePercentage.")
    }

    private mutating func takeClosingBraces() -> Bool {
        guard let first = rest.first, Self.isSpace(first), rest.dropFirst().starts(with: "-}}".unicodeScalars) else {
            return take("}}")
        }
        rest = rest.dropFirst(4).drop(while: Self.isSpace)
        return true
    }

    private static func isSpace(_ scalar: Unicode.Scalar) -> Bool { " \t\r\n".unicodeScalars.contains(scalar) }

    private static func isAlphanumeric(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter, .decimalNumber: true
        default: scalar == "_"
        }
    }

    private func text(since start: ArraySlice<Unicode.Scalar>) -> String {
        String(String.UnicodeScalarView(start[..<rest.startIndex]))
    }

    private func begins(with text: String) -> Bool { rest.starts(with: text.unicodeScalars) }

    private mutating func take(_ text: String) -> Bool {
        guard begins(with: text) else { return false }
        rest.removeFirst(text.unicodeScalars.count)
        return true
    }
}
