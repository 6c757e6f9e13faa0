/// Reads the shell's subset of JavaScript: recursive descent, one token ahead, linear in the source.
package struct Parser {
    var lexer: Lexer
    var token: Token
    var previousEnd = 0
    var depth = 0
    var context = ParsingContext()
    var scopes = [DeclaredNames(isFunction: true)]
    /// Set after `{ a = 1 }`, which is an error unless it turns out to be a pattern.
    var openDefault: SyntaxDiagnostic?
    /// The height of the tallest expression since the innermost function began.
    var maxHeight = 0
    /// Where the innermost assignment expression begins, the only place for an arrow function.
    var assignmentStart = 0
    /// Whether the innermost `function` or method has used `this` so far; nil outside of one.
    var usesThis: Bool?
    /// Whether it has used `arguments` so far.
    var usesArguments = false
    /// What the loops and variables of command lines have added so far.
    var expandedBytes = 0

    /// The limit on nested brackets, blocks and operators.
    package static let depthLimit = 200
    /// The limit on the length of one input.
    package static let sizeLimit = 65_536

    init(_ text: String, takesCommandLines: Bool = false, isGenerated: Bool = false) throws(SyntaxDiagnostic) {
        guard text.utf8.count <= Self.sizeLimit || isGenerated else {
            throw SyntaxDiagnostic(
                SourceSpan(start: Self.sizeLimit, end: Self.sizeLimit),
                "This is longer than \(Self.sizeLimit / 1024) KiB.",
                remedy: "Split it into smaller inputs.")
        }
        lexer = Lexer(text)
        lexer.takesCommandLines = takesCommandLines
        token = try lexer.next()
    }

    /// The statements and comments of an input, or the first thing that is wrong with it.
    package static func parse(_ text: String) -> Result<Program, SyntaxDiagnostic> {
        Result { () throws(SyntaxDiagnostic) in
            var parser = try Parser(text)
            var statements: [Statement] = []
            while parser.token.kind != .end { statements.append(try parser.statement()) }
            return Program(statements: statements, comments: parser.lexer.comments)
        }
    }

    /// One expression with nothing after it.
    ///
    /// - Parameter isGenerated: Whether the text was made from one with its own limit, and so may exceed `sizeLimit`.
    package static func expression(_ text: String, isGenerated: Bool = false) -> Result<Expression, SyntaxDiagnostic> {
        Result { () throws(SyntaxDiagnostic) in
            var parser = try Parser(text, isGenerated: isGenerated)
            let expression = try parser.wholeExpression()
            if parser.token.kind != .end { throw parser.unexpected() }
            return expression
        }
    }

    mutating func advance() throws(SyntaxDiagnostic) {
        previousEnd = token.span.end
        token = try lexer.next()
    }

    func at(_ punctuator: Punctuator) -> Bool { token.kind == .punctuator(punctuator) }

    func at(_ keyword: Keyword) -> Bool { token.kind == .keyword(keyword) }

    mutating func take(_ punctuator: Punctuator) throws(SyntaxDiagnostic) -> Bool {
        guard at(punctuator) else { return false }
        try advance()
        return true
    }

    mutating func expect(_ punctuator: Punctuator, in what: String) throws(SyntaxDiagnostic) {
        if at(punctuator) { return try advance() }
        throw SyntaxDiagnostic(
            token.span, "\(punctuator.rawValue) is missing in \(what): found \(found).", remedy: hint(for: punctuator))
    }

    private func hint(for punctuator: Punctuator) -> String {
        switch (punctuator, token.kind) {
        case (_, .end): "Close it with \(punctuator.rawValue)."
        case (.rightParen, _), (.rightBrace, _), (.rightBracket, _):
            "Is a comma or a closing bracket missing before it?"
        default: ""
        }
    }

    /// The current token, for messages.
    var found: String {
        switch token.kind {
        case .end: "the end"
        case .identifier(let name): name
        case .keyword(let keyword): keyword.rawValue
        case .number: lexer.text(token.span.start, token.span.end)
        case .string: "a string"
        case .template: "a template string"
        case .punctuator(let punctuator): punctuator.rawValue
        }
    }

    func unexpected() -> SyntaxDiagnostic {
        if token.kind == .end {
            return SyntaxDiagnostic(
                token.span, "Unexpected end of input.", remedy: "Complete the expression.")
        }
        return SyntaxDiagnostic(token.span, "\(found) is not allowed here.", remedy: remedyForUnexpected)
    }

    private var remedyForUnexpected: String {
        if previousEnd == 0, token.cannotStartStatement {
            return "It continues the previous line: move it to the end of that line."
        }
        return switch token.kind {
        case .punctuator(.rightParen), .punctuator(.rightBracket), .punctuator(.rightBrace):
            "It has no matching opening bracket, or something is missing before it."
        case .punctuator: "A value is missing, or there is an extra symbol."
        case .identifier, .number, .string, .template: "Is a comma, an operator or a line break missing before it?"
        case .keyword: Self.unknownKeywordRemedies[found] ?? "It is a reserved word and can't be used as a name."
        case .end: ""
        }
    }

    private static let unknownKeywordRemedies: [String: String] = [
        "class": "Use an object and functions.",
        "this": "Use it in a method, or in a function that is not an arrow function.",
        "import": "Modules are not supported.",
        "debugger": "Print what you want to see.",
    ]

    /// Runs `body` one level deeper, up to the limit.
    mutating func nested<T>(
        _ body: (inout Parser) throws(SyntaxDiagnostic) -> T
    ) throws(SyntaxDiagnostic) -> T {
        depth += 1
        defer { depth -= 1 }
        guard depth <= Self.depthLimit else { throw tooDeep(token.span) }
        return try body(&self)
    }

    func tooDeep(_ span: SourceSpan) -> SyntaxDiagnostic {
        SyntaxDiagnostic(
            span, "This is nested more than \(Self.depthLimit) levels deep.", remedy: "Move parts of it into variables."
        )
    }
}

/// What is allowed at the current position.
struct ParsingContext {
    var inFunction = false
    var inLoop = false
    var inSwitch = false
    /// False in the head of `for (x in ...)`, where `in` is not an operator.
    var allowsIn = true
    /// In a check, a line end outside brackets ends the assertion.
    var newlineEnds = false
}
