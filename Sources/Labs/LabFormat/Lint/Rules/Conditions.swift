import ShellSyntax

extension Expression {
    /// Adds all nested expressions that are evaluated as conditions.
    func collectConditions(into conditions: inout [Expression]) {
        switch kind {
        case .logical(_, let test, _), .conditional(let test, _, _), .unary(.not, let test): conditions.append(test)
        case .call(let callee, let arguments, _) where callee.isSearch:
            conditions += arguments.compactMap(\.expression.answer)
        case .function(let function): conditions += function.conditions
        default: break
        }
        forEachPart { $0.collectConditions(into: &conditions) }
    }

    /// Visits `parts`, without building an array for the most common kinds.
    func forEachPart(_ visit: (Expression) -> Void) {
        switch kind {
        case .number, .string, .identifier: break
        case .member(let base, _, _, _): visit(base)
        case .binary(_, let left, let right), .logical(_, let left, let right):
            visit(left)
            visit(right)
        case .call(let callee, let arguments, _):
            visit(callee)
            for argument in arguments { visit(argument.expression) }
        case .object(let properties) where properties.allSatisfy(\.hasPlainKey):
            for case .keyed(_, let value) in properties { visit(value) }
        default: for part in parts { visit(part) }
        }
    }

    /// Whether the callee is an array method that takes a predicate.
    private var isSearch: Bool {
        guard case .member(_, let name, _, _) = kind else { return false }
        return ["every", "some", "filter", "find", "findIndex", "findLast", "findLastIndex"].contains(name)
    }

    /// The result of an arrow function without a block.
    private var answer: Expression? {
        guard case .function(let function) = kind, case .expression(let expression) = function.body else { return nil }
        return expression
    }
}

extension Expression.Property {
    fileprivate var hasPlainKey: Bool { if case .keyed(.name, _) = self { true } else { false } }
}

extension FunctionNode {
    fileprivate var conditions: [Expression] {
        if case .block(let statements) = body { statements.flatMap(\.conditions) } else { [] }
    }
}

extension Statement {
    /// The tests of the statement and of nested statements; conditions inside the tests are not included.
    fileprivate var conditions: [Expression] {
        switch kind {
        case .block(let statements): statements.flatMap(\.conditions)
        case .if(let test, let then, let other): [test] + then.conditions + (other?.conditions ?? [])
        case .while(let test, let body), .doWhile(let body, let test): [test] + body.conditions
        case .for(_, let test, _, let body): (test.map { [$0] } ?? []) + body.conditions
        case .forOf(_, _, _, let body), .forIn(_, _, _, let body): body.conditions
        case .switch(_, let cases): cases.flatMap(\.body).flatMap(\.conditions)
        case .try(let body, let clause, let finally):
            (body + (clause?.body ?? []) + (finally ?? [])).flatMap(\.conditions)
        default: []
        }
    }
}
