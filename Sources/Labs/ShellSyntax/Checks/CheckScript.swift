/// The parsed source of a check block: `const` lines, actions, assertions with the message for learners, and the author's notes.
package struct CheckScript: Sendable {
    package var lines: [Line]
    /// Comments on lines of their own, or after a `const`.
    package var notes: [Comment]

    package enum Line: Sendable {
        case constant(Statement)
        /// A loop or an expression that runs only for its effect on the check's copy of the sandbox.
        case action(Statement)
        case assertion(Assertion)
    }

    package struct Assertion: Sendable {
        package var expression: Expression
        /// As written in the block, with its line ends.
        package var source: String
        /// The comment after it, which the learner reads if it is false; may be empty.
        package var message: String

        package var span: SourceSpan { expression.span }
    }

    package var assertions: [Assertion] {
        lines.compactMap { if case .assertion(let assertion) = $0 { assertion } else { nil } }
    }

    /// All lines as a program, for `Vocabulary.problems`.
    package var program: Program {
        let statements = lines.map { line in
            switch line {
            case .constant(let statement), .action(let statement): statement
            case .assertion(let assertion):
                Statement(kind: .expression(assertion.expression), span: assertion.span)
            }
        }
        return Program(statements: statements, comments: notes)
    }

    /// The script without the final assertions and constants that these numeric expressions do not use.
    package func prefix(neededBy expressions: [Expression]) -> CheckScript {
        var names: Set<String> = []
        var pending: [Expression] = expressions
        while let expression = pending.popLast() {
            switch expression.kind {
            case .identifier(let name): names.insert(name)
            case .number, .null, .unary, .binary, .logical, .conditional, .parenthesised: pending += expression.parts
            // It may read the sandbox or an object, which any line can change.
            default: return self
            }
        }
        var count = 0
        for (index, line) in lines.enumerated() {
            switch line {
            case .assertion: break
            case .action: count = index + 1
            case .constant(let statement):
                guard case .declaration(_, let declarators) = statement.kind else { break }
                for declared in declarators.flatMap(\.pattern.names) where names.remove(declared.name) != nil {
                    count = index + 1
                }
            }
        }
        // A name that the script does not declare may be a setup's variable, which any line can change.
        return names.isEmpty ? CheckScript(lines: Array(lines.prefix(count)), notes: notes) : self
    }

    /// An assertion ends with its line, unless a bracket or an operator is still open there.
    package static func parse(_ text: String) -> Result<CheckScript, SyntaxDiagnostic> {
        Result { () throws(SyntaxDiagnostic) in
            var parser = try Parser(text)
            parser.context.newlineEnds = true
            var statements: [Statement] = []
            while parser.token.kind != .end {
                let statement = try parser.statement()
                statements.append(statement)
            }
            return try split(statements, parser.lexer.comments, SourceText(text))
        }
    }

    private static func split(
        _ statements: [Statement], _ comments: [Comment], _ text: SourceText
    ) throws(SyntaxDiagnostic) -> CheckScript {
        var trailing: [Int: Comment] = [:]
        for comment in comments where comment.isLine && !comment.ownLine {
            trailing[text.line(of: comment.span.start)] = comment
        }
        var used: Set<SourceSpan> = []
        var lines: [Line] = []
        for statement in statements {
            switch statement.kind {
            case .declaration(.const, _): lines.append(.constant(statement))
            case .expression(let expression) where expression.isAction: lines.append(.action(statement))
            case _ where statement.loopBody != nil: lines.append(.action(statement))
            case .expression(let expression):
                let comment = trailing[text.line(of: expression.span.end)]
                if let comment { used.insert(comment.span) }
                lines.append(
                    .assertion(
                        Assertion(
                            expression: expression, source: text.slice(expression.span), message: comment?.text ?? "")))
            case .empty: break
            default:
                throw SyntaxDiagnostic(
                    statement.span, "A check can contain only const declarations, loops and expressions.",
                    remedy: "Put other statements into a function, const f = () => { ... }, and run it with void f().")
            }
        }
        return CheckScript(lines: lines, notes: comments.filter { !used.contains($0.span) })
    }
}

extension Expression {
    /// Whether it is `void f()` or a call of `forEach`. Other calls that return undefined, such as `find`, are false assertions.
    package var isAction: Bool {
        switch kind {
        case .unary(.void, _): true
        case .chain(let inner), .parenthesised(let inner): inner.isAction
        case .call(let callee, _, _): if case .member(_, "forEach", _, _) = callee.kind { true } else { false }
        default: false
        }
    }
}

extension Statement {
    package var loopBody: Statement? {
        switch kind {
        case .for(_, _, _, let body), .forOf(_, _, _, let body), .forIn(_, _, _, let body), .while(_, let body),
            .doWhile(let body, _):
            body
        default: nil
        }
    }
}
