extension HostScript {
    /// Whether a line starts a command line instead of JavaScript. `kill -9` could be either, so a variable wins.
    package static func starts(_ line: some StringProtocol, isVariable: (String) -> Bool = { _ in false }) -> Bool {
        var scanner = WordScanner(bytes: Array(line.utf8))
        repeat { scanner.skipBlanks() } while scanner.take("\n")
        return scanner.startsCommandLine(isVariable: isVariable)
    }
}

extension WordScanner {
    private mutating func takeProgramName() -> String {
        take { $0.isNamePart || "-./~".unicodeScalars.contains($0) }
    }

    func startsCommandLine(isVariable: (String) -> Bool) -> Bool {
        var ahead = self
        let name = ahead.takeProgramName()
        // `mongos>` is a copied prompt.
        guard ahead.isAtWordEnd, ahead.current != ">", !name.hasPrefix("//") else { return false }
        ahead.skipBlanks()
        guard !ahead.isAt(anyOf: "(=") else { return false }
        if name == "for" { return ahead.current?.isNamePart == true && !ahead.take(word: "await") }
        if ["if", "while", "until"].contains(name) {
            return !isVariable(name) && (ahead.isAt(anyOf: "[!") || HostProgram(name: ahead.takeProgramName()) != nil)
        }
        if name.hasPrefix("./") || (name.contains("/") && name.hasSuffix(".sh")) { return true }
        guard HostProgram(name: name) != nil, !isVariable(name) else { return false }
        // These are also names of mongosh.
        guard name == "sh" || name == "sleep" else { return true }
        return !ahead.isAtWordEnd && !ahead.isAt("//") && (!ahead.isAt(".") || ahead.isAt("./"))
    }

    /// The first word of a line such as `systemctl start mongod`.
    fileprivate mutating func otherProgram() -> String? {
        let name = takeProgramName()
        guard name.first?.isLowercase == true, !name.contains("."), take(" ") else { return nil }
        guard current?.isNamePart == true || isAt(anyOf: "-/~") else { return nil }
        let rest = take { $0 != "\n" }
        let isKeyword = Keyword.byName[name] != nil || name == "use" || name == "show"
        return (isKeyword && name != "export") || rest.contains("(") || rest.firstRange(of: " = ") != nil ? nil : name
    }
}

extension Parser {
    /// Parses an input for a sandbox with hosts, where a statement at the top level may be a command line.
    package static func parseWithCommandLines(
        _ text: String, isVariable: (String) -> Bool = { _ in false }
    ) -> Result<Program, SyntaxDiagnostic> {
        Result { () throws(SyntaxDiagnostic) in
            var parser = try Parser(text, takesCommandLines: true)
            var statements: [Statement] = []
            var declared: Set<String> = []
            while parser.token.kind != .end {
                let statement = try parser.statementOrCommandLine { declared.contains($0) || isVariable($0) }
                declared.formUnion(Program(statements: [statement], comments: []).globalNames)
                statements.append(statement)
            }
            return Program(statements: statements, comments: parser.lexer.comments)
        }
    }

    /// Parses a lab's block where neither the sandbox nor the variables are known.
    package static func parseBlock(_ text: String) -> Result<Program, SyntaxDiagnostic> {
        parseWithCommandLines(text).flatMapError { _ in parse(text) }
    }

    private mutating func statementOrCommandLine(isVariable: (String) -> Bool) throws(SyntaxDiagnostic) -> Statement {
        let first = token.span
        var scanner = WordScanner(bytes: lexer.bytes, position: first.start)
        guard scanner.startsCommandLine(isVariable: isVariable) else {
            do { return try statement() } catch {
                guard let name = scanner.otherProgram(), !isVariable(name) else { throw error }
                var problem = ProgramCall.unknown(name)
                problem.span = first
                throw problem
            }
        }
        var parser = HostParser(scanner: scanner)
        try parser.line()
        let script = HostScript(commands: parser.commands, expandedBytes: parser.scanner.expandedBytes)
        expandedBytes += try script.validate()
        try scanner.countExpansion(expandedBytes)
        var end = parser.scanner.position
        while lexer.bytes[end - 1].isWhitespace { end -= 1 }
        lexer.position = end
        try advance()
        return Statement(kind: .word(.commandLine(script)), span: SourceSpan(start: first.start, end: end))
    }
}
