import BSON
import SimKernel

extension ExpressionOperator {
    static let rounding: [ExpressionOperator] = [
        ExpressionOperator("$ceil", 1) { operands throws(CommandError) in try whole("$ceil", operands[0], .up) },
        ExpressionOperator("$floor", 1) { operands throws(CommandError) in try whole("$floor", operands[0], .down) },
        ExpressionOperator("$round", .positional(1...2)) { operands throws(CommandError) in
            try roundToPlace("$round", operands, .toNearestOrEven)
        },
        ExpressionOperator("$trunc", .positional(1...2)) { operands throws(CommandError) in
            try roundToPlace("$trunc", operands, .towardZero)
        },
    ]

    private static func whole(
        _ name: String, _ value: BSONValue?, _ rule: FloatingPointRoundingRule
    ) throws(CommandError) -> BSONValue {
        try numeric(name, value) { value in
            switch value {
            case .decimal128(let number): .decimal128(DecimalArithmetic.quantized(number, decimals: 0, rule))
            case .double(let number): .double(number.rounded(rule))
            default: value
            }
        }
    }

    private static func roundToPlace(
        _ name: String, _ operands: [BSONValue?], _ rule: FloatingPointRoundingRule
    ) throws(CommandError) -> BSONValue {
        guard let value = operands[0], !value.isNullish else { return .null }
        guard value.isNumber else {
            throw .location(51081, "\(name) only supports numeric types, not \(value.typeName)")
        }
        if operands.count > 1, operands[1].isNullish { return .null }
        let place = operands.count > 1 ? operands[1] : .int32(0)
        guard let place, place.isNumber else {
            throw .location(16004, "can't convert from BSON type \(operands[1].typeName) to long")
        }
        guard let decimals = place.int64 else {
            throw .location(51082, "precision argument to  \(name) must be a integral value")
        }
        guard (-20...100).contains(decimals) else {
            throw .location(
                51083, "cannot apply \(name) with precision value \(decimals) value must be in [-20, 100]")
        }
        return try rounded(value, Int(decimals), rule, name)
    }

    /// Rounds the exact decimal value: the double 2.675 is slightly less than 2.675, so it becomes 2.67.
    private static func rounded(
        _ value: BSONValue, _ decimals: Int, _ rule: FloatingPointRoundingRule, _ name: String
    ) throws(CommandError) -> BSONValue {
        switch value {
        case .double(let number):
            guard decimals != 0, number.isFinite else { return .double(number.rounded(rule)) }
            let exact = DecimalArithmetic.decimal(number, digits: 34)
            return .double(DecimalArithmetic.quantized(exact, decimals: decimals, rule).double)
        case .decimal128(let number):
            return .decimal128(DecimalArithmetic.quantized(number, decimals: decimals, rule))
        default:
            guard decimals < 0 else { return value }
            let result = DecimalArithmetic.quantized(DecimalArithmetic.decimal(value), decimals: decimals, rule)
            guard let whole = result.int64 else {
                throw .location(
                    51080,
                    "invalid conversion from Decimal128 result in \(name) resulting from arguments: [\(value.valueText), \(decimals)]"
                )
            }
            if case .int32 = value, let small = Int32(exactly: whole) { return .int32(small) }
            return .int64(whole)
        }
    }
}
