import BSON

extension Expression {
    /// A condition on keys that every document meets for which this `$expr` holds; nil if there is none.
    ///
    /// As on the server, it follows from comparisons of a field with a value that is the same for all documents.
    package func keyCondition(_ constants: ExpressionConstants) -> MatchNode? {
        switch self {
        case .metered(let inner, _): return inner.keyCondition(constants)
        case .and(let operands):
            let conditions = operands.compactMap { $0.keyCondition(constants) }
            return conditions.isEmpty ? nil : .all(conditions)
        case .or(let operands):
            let conditions = operands.compactMap { $0.keyCondition(constants) }
            return conditions.isEmpty || conditions.count < operands.count ? nil : .any(conditions)
        default:
            guard let comparison = FieldComparison(self), !comparison.field.hasPosition,
                let interval = comparison.interval(constants)
            else { return nil }
            return MatchNode.field(comparison.field, .keys(interval)).collated(by: constants.collation)
        }
    }
}

/// An expression like `{ $lt: ["$field", "$$variable"] }`, whose other operand is the same for all documents.
struct FieldComparison {
    let field: FieldPath
    /// The operator, as if the field were its first operand.
    let name: String
    let operand: Expression

    private static let mirrors: [String: String] = [
        "$eq": "$eq", "$lt": "$gt", "$lte": "$gte", "$gt": "$lt", "$gte": "$lte",
    ]

    init?(_ expression: Expression) {
        guard case .call(let function, let operands) = expression, operands.count == 2,
            let mirror = Self.mirrors[function.name]
        else { return nil }
        switch (operands[0], operands[1]) {
        case (.field(let field), let operand): self.init(field: field, name: function.name, operand: operand)
        case (let operand, .field(let field)): self.init(field: field, name: mirror, operand: operand)
        default: return nil
        }
        guard !operand.readsDocument, !operand.isRandom else { return nil }
    }

    private init(field: FieldPath, name: String, operand: Expression) {
        self.field = field
        self.name = name
        self.operand = operand
    }

    /// The keys that satisfy it. Unlike a filter, it compares across types.
    fileprivate func interval(_ constants: ExpressionConstants) -> ValueInterval? {
        guard let value = try? operand.evaluate([:], constants) else { return nil }
        switch value {
        case .array, .undefined, .regex: return nil
        default: break
        }
        if name == "$eq" { return .point(value) }
        let isIncluded = name.hasSuffix("e")
        if name.hasPrefix("$gt") { return ValueInterval(value, isIncluded, .maxKey, true) }
        // A missing field is less than null, but its key is null.
        return BSONValue.compare(value, .null) > 0
            ? ValueInterval(.minKey, true, value, isIncluded) : ValueInterval(.minKey, true, .null, true)
    }
}
