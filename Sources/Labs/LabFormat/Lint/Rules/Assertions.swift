import ShellSyntax

/// Finds assertions that cannot fail, and assignments where a comparison was meant.
struct Assertions {
    let script: CheckScript
    let vocabulary: Vocabulary?
    let declared: Set<String>
    let truth: AssertionTruth

    var problems: [SyntaxDiagnostic] {
        var tests: [Expression] = []
        for part in script.program.statements.flatMap(\.parts) { part.collectConditions(into: &tests) }
        let conditions = tests.compactMap(assignment)
        let places = Set(conditions.map(\.span.start))
        let assertions = script.assertions.filter { assertion in
            !places.contains { assertion.span.start <= $0 && $0 < assertion.span.end }
        }
        return conditions + assertions.compactMap { problem(in: $0.expression) }
    }

    /// Assigning a constant makes the condition constant; `while ((found = next()))` is fine.
    private func assignment(_ condition: Expression) -> SyntaxDiagnostic? {
        guard case .assign(.plain, _, let value) = condition.withoutParentheses.kind, truth.value(of: value) != nil
        else { return nil }
        return SyntaxDiagnostic(condition.span, "This condition is an assignment.", remedy: "Use == to compare.")
    }

    private func problem(in expression: Expression) -> SyntaxDiagnostic? {
        switch expression.withoutParentheses.kind {
        case .assign(.plain, _, _):
            return SyntaxDiagnostic(
                expression.span, "This is an assignment, not an assertion.", remedy: "Use == to compare.")
        case .assign, .update:
            return SyntaxDiagnostic(
                expression.span, "This is an assignment, not an assertion.",
                remedy: "Add an assertion that is true once the step is done.")
        default: break
        }
        if vocabulary?.type(of: expression, declared: declared) != nil || isArray(expression) {
            return SyntaxDiagnostic(
                expression.span, "This is true even when nothing is found.",
                remedy: "Compare its length, its count or a field.")
        }
        guard truth.value(of: expression) == true else { return nil }
        return SyntaxDiagnostic(
            expression.span, "This is always true.",
            remedy: "Compare the state of the sandbox with the expected value.")
    }

    private func isArray(_ expression: Expression) -> Bool {
        guard case .call = expression.withoutParentheses.kind else { return false }
        return truth.value(of: expression) == true
    }
}
