import BSON

/// Constant expressions. The server evaluates them before a pipeline runs, so their errors occur even without documents.
extension Expression {
    /// Whether the value depends on no document. Throws if it cannot be computed. Skips the branches of `$switch`.
    @discardableResult
    func computeConstants() throws(CommandError) -> Bool {
        switch self {
        case .constant: return true
        case .field, .variable: return false
        case .firstTrue(let branches, let otherwise):
            guard otherwise == nil else { return false }
            for branch in branches {
                guard case .constant(let value) = branch.condition, value?.truthy != true else { return false }
            }
            throw .location(
                40069, "Cannot execute a switch statement where all the cases evaluate to false without a default")
        case .object, .array, .and, .or, .ifNull, .conditional: return try Self.areConstants(parts)
        case .call(let function, let operands):
            let areConstants = try Self.areConstants(operands)
            return function.isFolded ? try computed(areConstants) : false
        case .guarded: return try computed(Self.areConstants(parts))
        case .metered(let inner, _): return try inner.computeConstants()
        case .binding, .map, .filter, .reduce:
            try Self.areConstants(parts)
            return false
        }
    }

    private func computed(_ isConstant: Bool) throws(CommandError) -> Bool {
        if isConstant { _ = try evaluate([:], .none) }
        return isConstant
    }

    @discardableResult
    private static func areConstants(_ parts: [Expression]) throws(CommandError) -> Bool {
        var areAll = true
        for part in parts where try !part.computeConstants() { areAll = false }
        return areAll
    }
}

extension Stage {
    /// Evaluates all constant expressions of a stage, except in filters.
    func computeConstants() throws(CommandError) {
        var expressions: [Expression] = []
        switch self {
        case .document(.addFields(let fields)): expressions = fields.map(\.value)
        case .document(.replaceRoot(let expression)), .literal(let expression): expressions = [expression]
        case .document(.project(let projection)): expressions = projection.expressions
        case .group(let stage): expressions = [stage.id] + stage.accumulators.map(\.input)
        case .bucketAuto(let stage): expressions = [stage.groupBy] + stage.output.map(\.input)
        default: break
        }
        for expression in expressions { try expression.computeConstants() }
    }
}
