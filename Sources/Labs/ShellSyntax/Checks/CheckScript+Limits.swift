extension CheckScript {
    /// What an assertion compares a value with: 40 in `total > 0 && percent >= 40`.
    package struct Limit: Sendable {
        package let source: String
        package let isMinimum: Bool
        /// Whether the limit itself fails, as with `<`.
        let isStrict: Bool

        /// Whether a quantity's limit in the same direction says the same. For `count > 3`, both 3 and 4 do.
        package func agrees(with written: String) -> Bool {
            guard let own = Double(source), let other = Double(written) else {
                return isStrict || CheckScript.key(ofValue: source) == CheckScript.key(ofValue: written)
            }
            return isStrict ? (0...1).contains(isMinimum ? other - own : own - other) : own == other
        }
    }

    /// The limit of a quantity that states none; nil unless the check has exactly one that the value may reach.
    package func impliedLimit(of value: String) -> Limit? {
        let limits = limits(of: value).filter { !$0.isStrict }
        return limits.count == 1 ? limits[0] : nil
    }

    /// The limits that the value of an expression must meet for the check to pass.
    package func limits(of value: String) -> [Limit] {
        let key = Self.key(ofValue: value)
        return assertions.flatMap(\.expression.conjuncts).compactMap { comparison in
            guard case .binary(let op, let left, let right) = comparison.kind else { return nil }
            let isLeft = Self.key(of: left, in: source) == key
            guard isLeft || Self.key(of: right, in: source) == key else { return nil }
            let other = source.slice((isLeft ? right : left).span)
            switch op {
            case .greater, .greaterEqual: return Limit(source: other, isMinimum: isLeft, isStrict: op == .greater)
            case .less, .lessEqual: return Limit(source: other, isMinimum: !isLeft, isStrict: op == .less)
            case .equal, .strictEqual:
                return other == "0" ? Limit(source: other, isMinimum: false, isStrict: false) : nil
            default: return nil
            }
        }
    }

    private static func key(ofValue text: String) -> String? {
        (try? Parser.expression(text).get()).map { key(of: $0, in: SourceText(text)) }
    }

    /// A text that is equal for spellings of the same value, such as `a.b`, `a?.b` and `isReady ? a.b : null`.
    private static func key(of expression: Expression, in source: SourceText) -> String {
        let value = expression.withoutParentheses
        if case .conditional(_, let first, let second) = value.kind {
            if case .null = second.kind { return key(of: first, in: source) }
            if case .null = first.kind { return key(of: second, in: source) }
        }
        return source.slice(value.span).filter { !$0.isWhitespace }.replacing("?.", with: ".").replacing(
            "'", with: "\"")
    }
}

extension Expression {
    /// The operands of a chain of `&&`.
    fileprivate var conjuncts: [Expression] {
        guard case .logical(.and, let left, let right) = withoutParentheses.kind else { return [withoutParentheses] }
        return left.conjuncts + right.conjuncts
    }
}
