/// The parsed source of a check block: `const` lines, actions, assertions with their advice, and the author's notes.
package struct CheckScript: Sendable {
    package var lines: [Line]
    /// The comments that are not advice.
    package var notes: [Comment]
    /// Mistakes in the advice, which do not keep the check from running.
    package let adviceProblems: [SyntaxDiagnostic]
    package let source: SourceText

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
        /// If it is false, the learner reads the first of these that applies.
        package var advice: [Advice]

        package var span: SourceSpan { expression.span }
    }

    package var assertions: [Assertion] {
        lines.compactMap { if case .assertion(let assertion) = $0 { assertion } else { nil } }
    }

    /// The line of the check on which an assertion starts, from 1.
    package func line(of assertion: Assertion) -> Int { source.line(of: assertion.span.start) }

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
        guard names.isEmpty else { return self }
        var script = self
        script.lines.removeSubrange(count...)
        return script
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
        var reader = AdviceReader(comments, in: text)
        var lines: [Line] = []
        for (index, statement) in statements.enumerated() {
            switch statement.kind {
            case .declaration(.const, _): lines.append(.constant(statement))
            case .expression(let expression) where expression.isAction: lines.append(.action(statement))
            case _ where statement.loopBody != nil: lines.append(.action(statement))
            case .expression(let expression):
                // Assertions on the same line share their advice.
                let line = text.line(of: expression.span.end)
                let advice: [Advice]
                if case .assertion(let previous)? = lines.last, text.line(of: previous.span.end) == line {
                    advice = previous.advice
                } else {
                    let next = statements[(index + 1)...].first { text.line(of: $0.span.end) > line }
                    advice = reader.advice(after: expression.span, before: next?.span.start)
                }
                lines.append(
                    .assertion(Assertion(expression: expression, source: text.slice(expression.span), advice: advice)))
            case .empty: break
            default:
                throw SyntaxDiagnostic(
                    statement.span, "A check can contain only const declarations, loops and expressions.",
                    remedy: "Put other statements into a function, const f = () => { ... }, and run it with void f().")
            }
        }
        reader.skip(to: .max)
        return CheckScript(lines: lines, notes: reader.notes, adviceProblems: reader.problems, source: text)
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
