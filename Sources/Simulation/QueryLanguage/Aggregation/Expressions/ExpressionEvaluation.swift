import BSON
import SimKernel

extension Expression {
    static let noMatchingBranch: CommandError = .location(
        40066, "$switch could not find a matching branch for an input, and no default was specified.")

    /// - Parameter held: The size of the values that enclosing expressions have computed and still need.
    func evaluate(_ scope: ExpressionScope, held: Int = 0) throws(CommandError) -> BSONValue? {
        switch self {
        case .constant(let value): return value
        case .field(let path): return scope.value(at: path, in: scope.current)
        case .variable(let name, let path):
            let value = scope.value(of: name)
            return path.map { scope.value(at: $0, in: value) } ?? value
        case .object(let fields): return try Self.object(fields, scope, held)
        case .array(let elements):
            var values: [BSONValue] = []
            var bytes = 0
            for element in elements {
                let value = try element.evaluate(scope, held: held + bytes) ?? .null
                bytes += try ValueLimits.admit(value, level: 1, held: held + bytes)
                try ValueLimits.check(bytes: bytes)
                values.append(value)
            }
            return .array(values)
        case .call(let function, let operands):
            let values = try Self.values(of: operands, for: function, scope, held)
            return try Self.call(function, values, scope, held)
        case .and(let operands):
            for operand in operands where try !operand.isTrue(scope, held) { return .bool(false) }
            return .bool(true)
        case .or(let operands):
            for operand in operands where try operand.isTrue(scope, held) { return .bool(true) }
            return .bool(false)
        default: return try evaluateControl(scope, held)
        }
    }

    /// Whether it returns an existing value instead of building one.
    private var isReference: Bool {
        switch self {
        case .constant, .field, .variable: true
        case .ifNull(let operands): operands.allSatisfy(\.isReference)
        default: false
        }
    }

    private func isTrue(_ scope: ExpressionScope, _ held: Int) throws(CommandError) -> Bool {
        try evaluate(scope, held: held)?.truthy ?? false
    }

    private func evaluateControl(_ scope: ExpressionScope, _ held: Int) throws(CommandError) -> BSONValue? {
        switch self {
        case .conditional(let condition, let then, let otherwise):
            return try (condition.isTrue(scope, held) ? then : otherwise).evaluate(scope, held: held)
        case .firstTrue(let branches, let otherwise):
            for branch in branches where try branch.condition.isTrue(scope, held) {
                return try branch.value.evaluate(scope, held: held)
            }
            guard let otherwise else { throw Self.noMatchingBranch }
            return try otherwise.evaluate(scope, held: held)
        case .ifNull(let operands):
            var last: BSONValue?
            for operand in operands {
                last = try operand.evaluate(scope, held: held)
                if let last, !last.isNullish { return last }
            }
            return last
        case .binding(let variables, let body):
            try WorkMeter.charge(comparing: variables.count, with: variables.count + scope.variableCount)
            var (inner, held) = (scope, held)
            for variable in variables {
                let value = try variable.value.evaluate(scope, held: held)
                held += try ValueLimits.admit(value, level: nil, held: held)
                inner = inner.binding(variable.name, value)
            }
            return try body.evaluate(inner, held: held)
        case .guarded(let function, let operands, let onNull, let onError):
            return try Self.guarded(function, operands, onNull, onError, scope, held)
        case .metered(let inner, let units):
            try WorkMeter.charge(units)
            return try inner.evaluate(scope, held: held)
        default: return try evaluateOverArray(scope, held)
        }
    }

    private func evaluateOverArray(_ scope: ExpressionScope, _ outer: Int) throws(CommandError) -> BSONValue? {
        var (scope, held) = (scope, outer)
        switch self {
        case .map(let input, let name, let body):
            guard let elements = try Self.elements(input, &scope, &held, "$map", 16883) else { return .null }
            var result: [BSONValue] = []
            var bytes = 0
            for element in elements {
                let value = try body.evaluate(element: element, as: name, scope, held + bytes) ?? .null
                bytes += try ValueLimits.admit(value, level: 1, held: held + bytes)
                guard bytes <= ValueLimits.bytes else {
                    throw .exceededMemoryLimit("$map would use too much memory and cannot spill")
                }
                result.append(value)
            }
            return .array(result)
        case .filter(let input, let name, let condition, let limit):
            guard let elements = try Self.elements(input, &scope, &held, "$filter", 28651) else { return .null }
            var maxCount = Int.max
            if let limit { maxCount = try Self.filterLimit(try limit.evaluate(scope, held: held)) }
            var result: [BSONValue] = []
            for element in elements
            where try condition.evaluate(element: element, as: name, scope, held)?.truthy == true {
                if result.count >= maxCount { break }
                result.append(element)
            }
            return .array(result)
        case .reduce(let input, let initial, let body):
            guard let elements = try Self.elements(input, &scope, &held, "$reduce", 40080) else { return .null }
            var value = try initial.evaluate(scope, held: held)
            held += try ValueLimits.admit(value, level: nil, held: held)
            for element in elements {
                value = try body.evaluate(element: element, as: "this", scope.binding("value", value), held)
            }
            return value
        default: return nil
        }
    }

    /// One iteration of `$map`, `$filter` or `$reduce`.
    private func evaluate(
        element: BSONValue, as name: String, _ scope: ExpressionScope, _ held: Int
    ) throws(CommandError) -> BSONValue? {
        try WorkMeter.charge(1 + scope.variableCount / 32)
        return try evaluate(scope.binding(name, element), held: held)
    }

    @inline(__always)
    private static func values(
        of operands: [Expression], for function: ExpressionOperator, _ scope: ExpressionScope, _ outer: Int
    ) throws(CommandError) -> [BSONValue?] {
        var values: [BSONValue?] = []
        values.reserveCapacity(operands.count)
        var held = outer
        for operand in operands {
            let value = try operand.evaluate(scope, held: held)
            let isFree = scope.cache != nil && value?.type == .array && operand.isReference && function.readsPartOfArray
            if !isFree { held += try ValueLimits.admit(value, level: nil, held: held) }
            values.append(value)
            if value?.isNullish ?? true, function.endsAtNull { break }
        }
        return values
    }

    @inline(__always)
    private static func call(
        _ function: ExpressionOperator, _ operands: [BSONValue?], _ scope: ExpressionScope, _ held: Int
    ) throws(CommandError) -> BSONValue? {
        let result: BSONValue?
        if !scope.constants.collation.isSimple, let body = function.comparingBody {
            result = try body(operands, scope.constants.collation)
        } else {
            result = try function.body(operands)
        }
        _ = try ValueLimits.admit(result, level: 0, held: held)
        return result
    }

    private static func object(
        _ fields: [(name: String, value: Expression)], _ scope: ExpressionScope, _ held: Int
    ) throws(CommandError) -> BSONValue {
        var document = BSONDocument()
        for field in fields {
            guard let value = try field.value.evaluate(scope, held: held + document.bytes.count) else { continue }
            try document.append(field.name, computed: value, held: held)
        }
        return .document(document)
    }

    /// The input array, whose size is added to `held`; nil for null or missing. A long one gives `scope` a cache.
    private static func elements(
        _ input: Expression, _ scope: inout ExpressionScope, _ held: inout Int, _ name: String, _ code: Int32
    ) throws(CommandError) -> [BSONValue]? {
        guard let value = try input.evaluate(scope, held: held), !value.isNullish else { return nil }
        guard let elements = value.array else {
            throw .location(
                code,
                name == "$reduce"
                    ? "$reduce requires that 'input' be an array, found: \(value.valueText)"
                    : "input to \(name) must be an array not \(value.typeName)")
        }
        held += try ValueLimits.admit(value, level: nil, held: held)
        if elements.count > 16, scope.cache == nil { scope.cache = PathCache() }
        return elements
    }

    private static func filterLimit(_ value: BSONValue?) throws(CommandError) -> Int {
        guard let value, !value.isNullish else { return .max }
        guard let count = value.int64.flatMap(Int32.init(exactly:)) else {
            throw .location(
                327_391, "$filter: limit must be represented as a 32-bit integral value: \(value.valueText)")
        }
        guard count > 0 else { throw .location(327_392, "$filter: limit must be greater than 0: \(count)") }
        return Int(count)
    }

    private static func guarded(
        _ function: ExpressionOperator, _ operands: [Expression], _ onNull: Expression?, _ onError: Expression?,
        _ scope: ExpressionScope, _ held: Int
    ) throws(CommandError) -> BSONValue? {
        let values = try values(of: operands, for: function, scope, held)
        do throws(CommandError) {
            let result = try call(function, values, scope, held)
            guard values[0].isNullish, let onNull else { return result }
            return try onNull.evaluate(scope, held: held)
        } catch {
            guard let onError, error.hasCode(.conversionFailure) else { throw error }
            return try onError.evaluate(scope, held: held)
        }
    }
}

extension BSONValue {
    /// Null or undefined, for which most expressions return null.
    package var isNullish: Bool {
        switch self {
        case .null, .undefined: true
        default: false
        }
    }
}

extension Optional where Wrapped == BSONValue {
    /// Null, undefined or missing.
    var isNullish: Bool { self?.isNullish ?? true }

    /// The type's alias, or "missing".
    var typeName: String { self?.typeName ?? "missing" }
}
