import ShellSyntax

/// Finds actions that a check would treat as assertions, and vice versa.
struct CheckActions {
    /// The names of functions that return nothing.
    private var procedures: Set<String> = []

    mutating func noteFunctions(in program: Program, source: String) {
        for statement in program.statements {
            switch statement.kind {
            case .function(let name, let function): note(name, function, source)
            case .declaration(_, let declarators):
                for declarator in declarators {
                    for name in declarator.pattern.names.map(\.name) {
                        procedures.remove(name)
                        if case .function(let function)? = declarator.value?.kind { note(name, function, source) }
                    }
                }
            default: break
            }
        }
    }

    private mutating func note(_ name: String, _ function: FunctionNode, _ source: String) {
        let returnsValue =
            switch function.body {
            case .expression(let body): !body.isAction
            case .block: SourceText(source).slice(function.span).containsBytes(of: "return")
            }
        if returnsValue { procedures.remove(name) } else { procedures.insert(name) }
    }

    func problems(in script: CheckScript, source: String) -> [SyntaxDiagnostic] {
        var known = self
        known.noteFunctions(in: script.program, source: source)
        return script.lines.compactMap { line -> SyntaxDiagnostic? in
            switch line {
            case .constant: return nil
            case .action(let statement):
                return Self.ignoredCondition(in: statement).map {
                    SyntaxDiagnostic(
                        $0.span, "The result of this condition is ignored.",
                        remedy: "To assert it for each element, use every().")
                }
            case .assertion(let assertion):
                guard case .call(let callee, _, _) = assertion.expression.kind,
                    case .identifier(let name) = callee.kind, known.procedures.contains(name)
                else { return nil }
                return SyntaxDiagnostic(
                    assertion.span, "`\(name)` returns nothing, so this assertion is always false.",
                    remedy: "To run it as an action, write `void` before the call.")
            }
        }
    }

    private static func ignoredCondition(in statement: Statement) -> Expression? {
        switch statement.kind {
        case .expression(let expression), .return(let expression?): ignoredCondition(in: expression)
        case .block(let statements): statements.compactMap { ignoredCondition(in: $0) }.first
        default: statement.loopBody.flatMap { ignoredCondition(in: $0) }
        }
    }

    private static func ignoredCondition(in expression: Expression) -> Expression? {
        switch expression.withoutParentheses.kind {
        case .binary, .member, .unary(.not, _): return expression
        case .logical(_, _, let last), .chain(let last): return ignoredCondition(in: last)
        case .call(_, let arguments, _) where expression.isAction:
            guard case .function(let function)? = arguments.first?.expression.kind else { return nil }
            switch function.body {
            case .expression(let body): return ignoredCondition(in: body)
            case .block(let statements): return statements.compactMap { ignoredCondition(in: $0) }.first
            }
        default: return nil
        }
    }
}
