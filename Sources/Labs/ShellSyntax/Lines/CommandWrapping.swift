/// Wraps a long command so that the lines still form the same command when they are pasted back.
package enum CommandWrapping {
    private static let indent = "  "

    /// Lines of at most `width` characters; a longer part without a place to break stays whole.
    package static func lines(_ command: String, width: Int) -> [String] {
        let isCommandLine = HostScript.starts(command)
        var places = (isCommandLine ? wordStarts(in: command) : places(in: command))[...]
        let mark = isCommandLine ? " \\" : ""
        var lines: [String] = []
        var start = 0
        for row in command.split(separator: "\n", omittingEmptySubsequences: false) {
            let end = start + row.utf8.count
            let own = places.prefix { $0 < end }
            places = places.dropFirst(own.count)
            let parts = broken(Array(row.utf8), at: own.map { $0 - start }, width: width - mark.count)
            lines += parts.dropLast().map { $0 + mark } + parts.suffix(1)
            start = end + 1
        }
        return lines
    }

    private static func broken(_ row: [UInt8], at places: [Int], width: Int) -> [String] {
        var lines: [String] = []
        var start = 0
        var last = 0
        func text(to end: Int) -> String {
            var text = String(decoding: row[start..<end], as: UTF8.self)
            while text.last == " " { text.removeLast() }
            return lines.isEmpty ? text : indent + text
        }
        for place in places + [row.count] {
            if last > start, text(to: place).count > width {
                lines.append(text(to: last))
                start = last
            }
            last = place
        }
        return lines + [text(to: row.count)]
    }

    /// Offsets of a command line's words, up to a comment or a here-document.
    private static func wordStarts(in command: String) -> [Int] {
        var scanner = WordScanner(bytes: Array(command.utf8), isLiteral: true)
        var places: [Int] = []
        while !scanner.isAt("<<"), (try? scanner.fields()) != nil {
            let gap = scanner.take(while: \.properties.isWhitespace)
            guard scanner.current != nil, scanner.current != "#" else { break }
            if gap == " ", scanner.current != "\\" { places.append(scanner.position) }
        }
        return places
    }

    /// Offsets of tokens that may begin a line: they follow a space, and the token before them can't end a command.
    private static func places(in command: String) -> [Int] {
        var lexer = Lexer(command)
        var places: [Int] = []
        var depth = 0
        var last: Token?
        while let token = try? lexer.next(), token.kind != .end {
            if isUncertain(token, after: last) { break }
            if let last, case .punctuator(let mark) = last.kind, mark.continues(at: depth),
                token.span.start > last.span.end,
                lexer.bytes[last.span.end..<token.span.start].allSatisfy({ $0 == 0x20 })
            {
                places.append(token.span.start)
            }
            if case .punctuator(let mark) = token.kind { depth += mark.nesting }
            last = token
        }
        return places
    }

    /// Only the parser can continue past a template string's `${`, or past a slash that may begin a regular expression.
    private static func isUncertain(_ token: Token, after last: Token?) -> Bool {
        switch token.kind {
        case .template(_, let closes): return !closes
        case .punctuator(.slash), .punctuator(.slashAssign):
            guard let last else { return true }
            guard case .punctuator(let mark) = last.kind else { return false }
            return ![.rightParen, .rightBracket].contains(mark)
        default: return false
        }
    }
}

extension Punctuator {
    fileprivate var nesting: Int {
        switch self {
        case .leftBrace, .leftParen, .leftBracket: 1
        case .rightBrace, .rightParen, .rightBracket: -1
        default: 0
        }
    }

    /// Whether a command continues after this token. A semicolon only ends a command outside of brackets.
    fileprivate func continues(at depth: Int) -> Bool {
        switch self {
        case .semicolon: depth > 0
        case .comma, .leftBrace, .leftParen, .leftBracket, .arrow, .assign, .colon, .question, .logicalAnd, .logicalOr,
            .coalesce, .plus, .minus, .star, .less, .greater, .lessEqual, .greaterEqual, .equal, .notEqual,
            .strictEqual,
            .strictNotEqual:
            true
        default: false
        }
    }
}
