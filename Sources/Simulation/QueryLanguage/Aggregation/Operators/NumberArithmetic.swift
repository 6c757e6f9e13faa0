import BSON
import SimKernel

/// Sums and products of mixed number types. The result has the wider type; int32 overflows to int64, int64 to double.
enum NumberArithmetic {
    static func add(_ a: BSONValue, _ b: BSONValue) -> BSONValue {
        combine(a, b, { $0.addingReportingOverflow($1) }, { $0 + $1 }, DecimalArithmetic.add)
    }

    static func subtract(_ a: BSONValue, _ b: BSONValue) -> BSONValue {
        combine(a, b, { $0.subtractingReportingOverflow($1) }, { $0 - $1 }, { DecimalArithmetic.add($0, $1.negated) })
    }

    static func multiply(_ a: BSONValue, _ b: BSONValue) -> BSONValue {
        combine(a, b, { $0.multipliedReportingOverflow(by: $1) }, { $0 * $1 }, DecimalArithmetic.multiply)
    }

    /// Both operands must be numbers.
    private static func combine(
        _ a: BSONValue, _ b: BSONValue,
        _ whole: (Int64, Int64) -> (partialValue: Int64, overflow: Bool),
        _ floating: (Double, Double) -> Double,
        _ decimal: (Decimal128, Decimal128) -> Decimal128
    ) -> BSONValue {
        switch (a, b) {
        case (.decimal128, _), (_, .decimal128):
            return .decimal128(decimal(DecimalArithmetic.decimal(a), DecimalArithmetic.decimal(b)))
        case (.double, _), (_, .double):
            return .double(floating(a.double ?? .nan, b.double ?? .nan))
        default:
            guard let left = a.int64, let right = b.int64 else { return .null }
            let (result, overflow) = whole(left, right)
            if overflow { return .double(floating(Double(left), Double(right))) }
            return narrowed(result, a, b)
        }
    }

    /// int32 if both operands were and the result fits, else int64.
    private static func narrowed(_ result: Int64, _ a: BSONValue, _ b: BSONValue) -> BSONValue {
        if case .int32 = a, case .int32 = b, let small = Int32(exactly: result) { return .int32(small) }
        return .int64(result)
    }

    /// `$divide`: a double, or a decimal if an operand is one.
    static func divide(_ a: BSONValue, _ b: BSONValue) -> BSONValue {
        switch (a, b) {
        case (.decimal128, _), (_, .decimal128):
            .decimal128(DecimalArithmetic.divide(DecimalArithmetic.decimal(a), DecimalArithmetic.decimal(b)))
        default: .double((a.double ?? .nan) / (b.double ?? .nan))
        }
    }

    /// `$mod`: the result has the dividend's sign, and is whole for whole numbers. The divisor must not be zero.
    static func remainder(_ a: BSONValue, _ b: BSONValue) -> BSONValue {
        switch (a, b) {
        case (.int32, .int32), (.int64, .int32), (.int32, .int64), (.int64, .int64):
            guard let left = a.int64, let right = b.int64, right != 0 else { return .null }
            return narrowed(right == -1 ? 0 : left % right, a, b)
        case (.decimal128, _), (_, .decimal128):
            return .decimal128(DecimalArithmetic.remainder(DecimalArithmetic.decimal(a), DecimalArithmetic.decimal(b)))
        default: return .double((a.double ?? .nan).truncatingRemainder(dividingBy: b.double ?? .nan))
        }
    }

    static func isZero(_ value: BSONValue) -> Bool { value.double == 0 }

    /// Applies a function to any number. The result of a decimal is a decimal, of others a double.
    static func mapping(_ value: BSONValue, _ function: (Decimal128) -> Decimal128) -> BSONValue {
        if case .decimal128(let number) = value { return .decimal128(function(number)) }
        return .double(function(exact(value)).double)
    }

    static func mapping(
        _ a: BSONValue, _ b: BSONValue, _ function: (Decimal128, Decimal128) -> Decimal128
    ) -> BSONValue {
        let result = function(exact(a), exact(b))
        return a.type == .decimal128 || b.type == .decimal128 ? .decimal128(result) : .double(result.double)
    }

    /// A number as a decimal; a double is converted with 34 digits instead of the usual 15.
    private static func exact(_ value: BSONValue) -> Decimal128 {
        if case .double(let number) = value { return DecimalArithmetic.decimal(number, digits: 34) }
        return DecimalArithmetic.decimal(value)
    }

    static func power(_ base: BSONValue, _ exponent: BSONValue) -> BSONValue {
        integerPower(base, exponent) ?? mapping(base, exponent, DecimalFunctions.power)
    }

    /// The exact result for whole operands; nil if it does not fit 64 bits.
    private static func integerPower(_ base: BSONValue, _ exponent: BSONValue) -> BSONValue? {
        let types: [BSONType] = [.int32, .int64]
        guard types.contains(base.type), types.contains(exponent.type) else { return nil }
        guard let left = base.int64, let right = exponent.int64, right >= 0 else { return nil }
        if left == 0 || left == 1 { return narrowed(right == 0 ? 1 : left, base, exponent) }
        if left == -1 { return narrowed(right % 2 == 0 ? 1 : -1, base, exponent) }
        guard right < 64 else { return nil }
        var result: Int64 = 1
        for _ in 0..<right {
            let (product, overflow) = result.multipliedReportingOverflow(by: left)
            if overflow { return nil }
            result = product
        }
        return narrowed(result, base, exponent)
    }
}
