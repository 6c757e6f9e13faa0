/// Tells, line by line, whether an input continues on the next line.
///
/// Brackets are counted as the lines arrive, and the parser only runs where they are closed, so that an input of n lines
/// takes linear time.
package struct OpenInput: Sendable {
    private var text = ""
    private var brackets = BracketScan()
    /// The total bytes that have been passed to the parser.
    package private(set) var parsedBytes = 0

    package let isCommandLine: Bool
    /// The open loops and here-document of a command line, found without the parser.
    private var blocks = 0
    private var delimiter: Substring?

    package init(isCommandLine: Bool = false) { self.isCommandLine = isCommandLine }

    /// Adds a line, and returns whether the input is still incomplete: it ends where a value, a name or a body must
    /// follow (`1 +`, `if (ready)`), or inside a bracket, a template string or a comment.
    ///
    /// A mismatched closing bracket is an error that further lines cannot correct.
    package mutating func append(_ line: some StringProtocol) -> Bool {
        let isFirst = text.isEmpty
        if !isFirst { text += "\n" }
        text += line
        if isCommandLine { return commandLineContinues(after: Substring(line)) }
        brackets.scan(line)
        if !brackets.isUncertain {
            if brackets.isOpen { return true }
            // The earlier lines were incomplete too, so nothing else can be wrong with them.
            if !isFirst, brackets.needsValue { return true }
        }
        parsedBytes += text.utf8.count
        // A diagnostic at the very end of the text means that the input is incomplete.
        guard case .failure(let diagnostic) = Parser.parse(text) else { return false }
        return diagnostic.span.start == text.utf8.count || brackets.isOpen
    }

    private mutating func commandLineContinues(after line: Substring) -> Bool {
        if let delimiter {
            guard line.split(whereSeparator: \.isWhitespace) == [delimiter] else { return true }
            self.delimiter = nil
        } else {
            noteBlocks(in: line)
        }
        if text.utf8.count <= Parser.sizeLimit {
            do {
                _ = try HostScript.parse(text)
                return false
            } catch {
                // This `<<` is inside a quote that began on an earlier line.
                if error.needsMoreLines, text.utf8.dropFirst(error.span.start).first != UInt8(ascii: "<") {
                    delimiter = nil
                }
                if error.needsMoreLines { return true }
            }
        }
        // The rest of a refused loop or here-document must not run on its own.
        return blocks > 0 || delimiter != nil || line.last == "\\"
    }

    private mutating func noteBlocks(in line: Substring) {
        for command in line.split(separator: ";") {
            switch command.split(whereSeparator: \.isWhitespace).first {
            case "for", "while", "until", "if": blocks += 1
            case "done", "fi": blocks -= 1
            default: break
            }
        }
        var scanner = WordScanner(bytes: Array(line.utf8), isLiteral: true)
        while scanner.current != nil, !scanner.take("<<") {
            if scanner.isAt(anyOf: "'\"") { _ = try? scanner.fields() } else { scanner.position += 1 }
        }
        _ = scanner.take("-")
        scanner.skipBlanks()
        scanner.isLiteral = false
        delimiter = (try? scanner.fields())?.first?[...]
    }

    /// Whether a line can only continue the one before: no statement begins with `.find()`, `&&` or `else`.
    package static func continuesLine(_ line: String) -> Bool {
        var lexer = Lexer(line)
        lexer.takesCommandLines = true
        return (try? lexer.next())?.cannotStartStatement ?? false
    }
}

extension Token {
    /// Whether no statement can begin with this token.
    var cannotStartStatement: Bool {
        switch kind {
        case .punctuator(let mark): mark.cannotStartStatement
        case .keyword(let keyword): [.else, .catch, .finally, .in, .instanceof].contains(keyword)
        default: false
        }
    }
}

extension Punctuator {
    /// Whether no statement can begin with this token. The list omits `:`, which begins a session command, and `>`,
    /// which may be a copied prompt.
    fileprivate var cannotStartStatement: Bool {
        switch self {
        case .dot, .optionalDot, .question, .comma, .assign, .star, .percent, .power, .and, .or, .xor, .logicalAnd,
            .logicalOr, .coalesce, .equal, .notEqual, .strictEqual, .strictNotEqual, .arrow:
            true
        default: false
        }
    }
}
