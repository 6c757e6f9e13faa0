import ShellSyntax

/// Evaluates as much of an expression as does not depend on the sandbox.
struct AssertionTruth {
    /// Whether a literal is in the file verbatim; one that comes from a variable differs between learners.
    let isWritten: (SourceSpan) -> Bool

    /// Nil where it depends on the sandbox or on a variable, or is not obvious.
    func value(of expression: Expression) -> Bool? {
        switch expression.kind {
        case .number(let number): isWritten(expression.span) ? number != 0 && !number.isNaN : nil
        case .string(let text): isWritten(expression.span) ? !text.isEmpty : nil
        case .template(let strings, let values): values.isEmpty ? strings.contains { !$0.isEmpty } : nil
        case .boolean(let flag): flag
        case .null: false
        case .regularExpression, .array, .object, .function, .new, .unary(.typeof, _): true
        case .parenthesised(let inner), .chain(let inner), .assign(.plain, _, let inner): value(of: inner)
        case .unary(.not, let inner): value(of: inner).map { !$0 }
        case .logical(.and, let left, let right): both(left, right)
        case .logical(.or, let left, let right): either(left, right)
        case .conditional(_, let then, let other): value(of: then) == value(of: other) ? value(of: then) : nil
        case .sequence(let values): values.last.flatMap(value)
        case .binary(.equal, let left, let right), .binary(.strictEqual, let left, let right):
            isSame(left, right) ? true : nil
        case .binary(.greaterEqual, let left, let right): isCount(left) && isZero(right) ? true : nil
        case .binary(.lessEqual, let left, let right): isCount(right) && isZero(left) ? true : nil
        case .call(let callee, _, _): returnsArray(callee) ? true : nil
        default: nil
        }
    }

    private func both(_ left: Expression, _ right: Expression) -> Bool? {
        let values = [value(of: left), value(of: right)]
        return values.contains(false) ? false : values.contains(nil) ? nil : true
    }

    private func either(_ left: Expression, _ right: Expression) -> Bool? {
        let values = [value(of: left), value(of: right)]
        return values.contains(true) ? true : values.contains(nil) ? nil : false
    }

    /// Whether both sides are the same path or literal, as in `d.n == d.n`.
    private func isSame(_ left: Expression, _ right: Expression) -> Bool {
        switch (left.withoutParentheses.kind, right.withoutParentheses.kind) {
        case (.number(let a), .number(let b)): a == b && isWritten(left.span) && isWritten(right.span)
        case (.string(let a), .string(let b)): a == b && isWritten(left.span) && isWritten(right.span)
        case (.boolean(let a), .boolean(let b)): a == b
        case (.identifier(let a), .identifier(let b)): a == b
        case (.member(let a, let first, _, _), .member(let b, let second, _, _)): first == second && isSame(a, b)
        default: false
        }
    }

    /// Whether it is a length or a count, which are never below 0.
    private func isCount(_ expression: Expression) -> Bool {
        switch expression.withoutParentheses.kind {
        case .member(_, "length", _, _): return true
        case .call(let callee, _, _):
            guard case .member(_, let name, _, _) = callee.kind else { return false }
            return ["countDocuments", "estimatedDocumentCount", "count", "itcount"].contains(name)
        default: return false
        }
    }

    private func isZero(_ expression: Expression) -> Bool {
        if case .number(0) = expression.withoutParentheses.kind { isWritten(expression.span) } else { false }
    }

    /// Even an empty array is truthy, so `.length` was forgotten.
    private func returnsArray(_ callee: Expression) -> Bool {
        guard case .member(_, let name, _, _) = callee.kind else { return false }
        return ["filter", "map", "flatMap", "toArray"].contains(name)
    }
}
