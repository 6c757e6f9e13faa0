import ShellSyntax

extension Machine {
    /// In a check, ordering and arithmetic with null or undefined end the assertion: there is no data yet.
    func rejectNullish(
        _ op: BinaryOperator, _ left: Value, _ right: Value, _ leftSource: Expression?, _ rightSource: Expression?
    ) throws(Interruption) {
        guard op.isOrdering || op.isArithmetic else { return }
        if op == .add {
            if case .string = left { return }
            if case .string = right { return }
        }
        if let leftSource { try rejectNullish(left, leftSource) }
        if let rightSource { try rejectNullish(right, rightSource) }
    }

    func rejectNullish(_ value: Value, _ source: Expression) throws(Interruption) {
        guard isCheck, value.isNullish else { return }
        throw .noData(describe(value), source.span)
    }
}
