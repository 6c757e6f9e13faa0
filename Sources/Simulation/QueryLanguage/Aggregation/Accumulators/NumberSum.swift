import BSON

/// The sum of `$sum` and `$avg`: exact for whole numbers, and for doubles with twice their precision, so that 0.1, 0.2 and
/// 0.3 make 0.6.
struct NumberSum: Sendable {
    private(set) var count: Int64 = 0
    private var whole: Int128 = 0
    private var floating = 0.0
    /// The rounding error of `floating`.
    private var lost = 0.0
    private var decimal: Decimal128?
    private var hasDouble = false
    private var hasLong = false

    /// Ignores values that are not numbers.
    mutating func add(_ value: BSONValue?) {
        switch value {
        case .int32(let number): whole += Int128(number)
        case .int64(let number):
            whole += Int128(number)
            hasLong = true
        case .double(let number): add(number)
        case .decimal128(let number): decimal = decimal.map { DecimalArithmetic.add($0, number) } ?? number
        default: return
        }
        count += 1
    }

    /// Repeats a whole number that was added before. Ignores other values.
    mutating func addAgain(_ value: BSONValue?, times: Int) {
        guard let value, value.isNumber, let number = value.int64 else { return }
        whole += Int128(number) * Int128(times)
        count += Int64(times)
    }

    /// Knuth's TwoSum.
    private mutating func add(_ number: Double) {
        hasDouble = true
        let total = floating + number
        let part = total - floating
        lost += (floating - (total - part)) + (number - part)
        floating = total
    }

    private var double: Double {
        guard floating.isFinite else { return floating }
        let upper = Double(whole)
        return floating + upper + (lost + Double(whole - Int128(upper)))
    }

    var total: BSONValue {
        if let decimal {
            var total = DecimalArithmetic.add(decimal, DecimalArithmetic.decimal(whole))
            for part in [floating, lost] where part != 0 {
                total = DecimalArithmetic.add(total, DecimalArithmetic.decimal(part, digits: 34))
            }
            return .decimal128(total)
        }
        if hasDouble { return .double(double) }
        if !hasLong, let small = Int32(exactly: whole) { return .int32(small) }
        return Int64(exactly: whole).map(BSONValue.int64) ?? .double(Double(whole))
    }

    /// Null if no number was added.
    var average: BSONValue {
        guard count > 0 else { return .null }
        if case .decimal128(let total) = total {
            return .decimal128(DecimalArithmetic.divide(total, Decimal128(count)))
        }
        return .double(double / Double(count))
    }
}
