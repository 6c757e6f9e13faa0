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

    package init(isCommandLine: Bool = false) { self.isCommandLine = isCommandLine }

    /// Adds a line, and returns whether the input is still incomplete: it ends where a value, a name or a body must
    /// follow (`1 +`, `if (ready)`), or inside a bracket, a template string or a comment.
    ///
    /// A mismatched closing bracket is an error that further lines cannot correct.
    package mutating func append(_ line: some StringProtocol) -> Bool {
        let isFirst = text.isEmpty
        if !isFirst { text += "\n" }
        text += line
        if isCommandLine { return commandLineContinues }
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

    private var commandLineContinues: Bool {
        guard text.utf8.count <= Parser.sizeLimit else { return false }
        do { _ = try HostScript.parse(text) } catch { return error.needsMoreLines || looksOpen }
        return false
    }

    /// A guess for a refused command line, so that the rest of its loop or here-document does not run on its own.
    private var looksOpen: Bool {
        var blocks = 0
        var delimiter: Substring?
        for line in text.split(whereSeparator: \.isNewline) {
            guard delimiter == nil else {
                if line.drop(while: \.isWhitespace) == delimiter { delimiter = nil }
                continue
            }
            let heads = line.split(separator: ";").compactMap { $0.split(whereSeparator: \.isWhitespace).first }
            blocks +=
                heads.count { ["for", "while", "until", "if"].contains($0) }
                - heads.count { $0 == "done" || $0 == "fi" }
            guard let mark = line.firstRange(of: "<<"), line[mark.upperBound...].first != "<" else { continue }
            delimiter = line[mark.upperBound...].split(whereSeparator: "- '\"\\;&|>".contains).first
        }
        return blocks > 0 || delimiter != nil || text.last == "\\"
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
