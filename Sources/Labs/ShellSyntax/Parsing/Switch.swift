extension Parser {
    mutating func switchStatement() throws(SyntaxDiagnostic) -> Statement.Kind {
        try advance()
        let value = try condition(of: "switch")
        let opening = token.span
        try expect(.leftBrace, in: "a switch")
        let outer = context
        context.newlineEnds = false
        context.allowsIn = true
        context.inSwitch = true
        defer { context = outer }
        return try scoped { (parser) throws(SyntaxDiagnostic) in
            var cases: [SwitchCase] = []
            while try !parser.take(.rightBrace) {
                if parser.token.kind == .end {
                    throw SyntaxDiagnostic(opening, "This { is not closed.", remedy: "Close it with }.")
                }
                cases.append(try parser.switchCase(after: cases))
            }
            return .switch(value, cases)
        }
    }

    private mutating func switchCase(after cases: [SwitchCase]) throws(SyntaxDiagnostic) -> SwitchCase {
        var test: Expression?
        if at(.default) {
            if cases.contains(where: { $0.test == nil }) {
                throw SyntaxDiagnostic(token.span, "A switch can have only one default.", remedy: "Remove one of them.")
            }
            try advance()
        } else {
            guard at(.case) else {
                throw SyntaxDiagnostic(
                    token.span, "Expected case or default: found \(found).",
                    remedy: "For example: case 1: print(\"one\"); break.")
            }
            try advance()
            test = try wholeExpression()
        }
        try expect(.colon, in: "a case")
        var body: [Statement] = []
        while !at(.case), !at(.default), !at(.rightBrace), token.kind != .end { body.append(try statement()) }
        return SwitchCase(test: test, body: body)
    }
}
