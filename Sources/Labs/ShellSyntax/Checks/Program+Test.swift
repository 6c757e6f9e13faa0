extension Program {
    /// The name under which checks read what an exercise's test has returned.
    package static let testResultName: String = "testResult"

    /// The function that the last statement calls: `f` for `f(x)` and for `void f(x)`.
    package var calledName: String? {
        guard case .expression(var expression)? = statements.last?.kind else { return nil }
        if case .unary(.void, let operand) = expression.kind { expression = operand }
        guard case .call(let callee, _, _) = expression.kind, case .identifier(let name) = callee.kind else {
            return nil
        }
        return name
    }
}

extension CheckScript {
    package var readsTestResult: Bool { program.statements.flatMap(\.parts).contains(where: \.readsTestResult) }
}

extension Expression {
    fileprivate var readsTestResult: Bool {
        if case .identifier(Program.testResultName) = kind { return true }
        return parts.contains(where: \.readsTestResult)
    }
}
