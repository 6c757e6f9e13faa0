extension Program {
    /// The name under which checks read what an exercise's test has returned.
    package static let testResultName: String = "testResult"

    /// The last statement, if it has the form `f(x)` or `void f(x)`.
    package var lastCall: (name: String, arguments: [Expression.Element])? {
        guard case .expression(var expression)? = statements.last?.kind else { return nil }
        if case .unary(.void, let operand) = expression.kind { expression = operand }
        guard case .call(let callee, let arguments, _) = expression.kind, case .identifier(let name) = callee.kind
        else { return nil }
        return (name, arguments)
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
