/// A range of a source text that is shown in a colour.
package struct Highlight: Sendable, Hashable {
    package enum Kind: Sendable {
        case keyword
        /// A name that is called.
        case function
        /// Also templates and regular expressions.
        case string
        /// A number, `true`, `false` or `null`.
        case constant
        case comment
    }

    package let kind: Kind
    package let span: SourceSpan

    /// The highlights of a command or a printed value, in order. After a lexical error it continues with the next line.
    package static func all(in text: String) -> [Highlight] {
        var highlighter = Highlighter(lexer: Lexer(text))
        return highlighter.run()
    }
}

extension Token {
    /// The tokens of a text that need not parse. A regular expression appears as a string.
    package static func all(in text: String) -> [Token] {
        var highlighter = Highlighter(lexer: Lexer(text), tokens: [])
        _ = highlighter.run()
        return highlighter.tokens ?? []
    }
}

private struct Highlighter {
    var lexer: Lexer
    var highlights: [Highlight] = []
    /// Nil unless they are collected.
    var tokens: [Token]?
    var previous: Token?
    /// For each open brace, whether it is the `${` of a template.
    var braces: [Bool] = []

    mutating func run() -> [Highlight] {
        while lexer.position < lexer.bytes.count {
            do {
                try readToken()
            } catch {
                let lineEnd = lexer.bytes.dropFirst(lexer.position).firstIndex(of: 0x0A)
                lexer.position = lineEnd.map { $0 + 1 } ?? lexer.bytes.count
                previous = nil
            }
        }
        guard !lexer.comments.isEmpty else { return highlights }
        let comments = lexer.comments.map { Highlight(kind: .comment, span: $0.span) }
        return (highlights + comments).sorted { $0.span.start < $1.span.start }
    }

    private mutating func readToken() throws(SyntaxDiagnostic) {
        var token = try lexer.next()
        let start = token.span.start
        switch token.kind {
        case .punctuator(.leftBrace): braces.append(false)
        case .punctuator(.rightBrace):
            if braces.popLast() == true { token = try lexer.resumeTemplate(at: token.span.end) }
        case .punctuator(.slash) where !followsOperand, .punctuator(.slashAssign) where !followsOperand:
            token.kind = .string(try lexer.regularExpression(at: start).pattern)
        case .punctuator(.leftParen):
            if let previous, case .identifier = previous.kind {
                highlights.append(Highlight(kind: .function, span: previous.span))
            }
        case .keyword(let keyword) where previous?.kind == .punctuator(.dot) || isFieldName:
            token.kind = .identifier(keyword.rawValue)
        default: break
        }
        if case .template(_, closes: false) = token.kind { braces.append(true) }
        if let kind = Self.kind(of: token.kind) {
            highlights.append(Highlight(kind: kind, span: SourceSpan(start: start, end: lexer.position)))
        }
        tokens?.append(token)
        previous = token
    }

    /// Whether the word just read is a key, as in `{ for: "5m" }`.
    private var isFieldName: Bool {
        lexer.byte() == UInt8(ascii: ":")
            && (previous?.kind == .punctuator(.leftBrace) || previous?.kind == .punctuator(.comma))
    }

    /// After an operand, a slash divides.
    private var followsOperand: Bool {
        switch previous?.kind {
        case .identifier, .number, .string, .template(_, closes: true): true
        case .punctuator(.rightParen), .punctuator(.rightBracket), .punctuator(.rightBrace): true
        default: false
        }
    }

    private static func kind(of token: Token.Kind) -> Highlight.Kind? {
        switch token {
        case .number, .keyword(.true), .keyword(.false), .keyword(.null): .constant
        case .keyword: .keyword
        case .string, .template: .string
        case .identifier, .punctuator, .end: nil
        }
    }
}
