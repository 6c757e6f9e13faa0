import BSON

/// Decimal arithmetic with 34 digits, rounded half to even.
///
/// Exact results keep the exponent that IEEE 754 prefers: 1.20 + 0.4 is 1.60, and 1.20 / 0.4 is 3.0.
enum DecimalArithmetic {
    static let digits = 34

    /// Any number as a decimal; a double with 15 digits, as the server converts it.
    static func decimal(_ value: BSONValue) -> Decimal128 {
        switch value {
        case .decimal128(let number): number
        case .double(let number): decimal(number, digits: 15, isPadded: true)
        default: value.int64.map { Decimal128($0) } ?? .nan
        }
    }

    /// A double's exact value, rounded to this many digits.
    ///
    /// - Parameter isPadded: Whether to pad the result with trailing zeros to that many digits.
    static func decimal(_ number: Double, digits: Int, isPadded: Bool = false) -> Decimal128 {
        if number.isNaN { return .nan }
        if number.isInfinite { return infinity(number < 0) }
        guard number != 0 else { return number.sign == .minus ? Decimal128.zero.negated : .zero }
        var (coefficient, exponent) = expanded(number)
        while !isPadded, exponent < 0 {
            let (shorter, digit) = coefficient.quotientAndRemainder(dividingBy: 10)
            guard digit == 0 else { break }
            (coefficient, exponent) = (shorter, exponent + 1)
        }
        let missing = isPadded ? digits - coefficient.digits : 0
        if missing > 0 { (coefficient, exponent) = (coefficient.shifted(left: missing), exponent - missing) }
        return make(number < 0, coefficient, exponent, digits: digits)
    }

    /// The exact value of doubles between 1e-10 and 1e60; of others the digits of their shortest text.
    private static func expanded(_ number: Double) -> (coefficient: WideCoefficient, exponent: Int) {
        let power = Int(number.exponent) - 52
        let significand = UInt128(number.significandBitPattern | 1 << 52)
        if power >= 0, power <= 150 {
            return (
                WideCoefficient(significand) * (1 << UInt128(min(power, 75))) * (1 << UInt128(max(0, power - 75))), 0
            )
        }
        if power < 0, power >= -86, number.isNormal {
            var exact = WideCoefficient(significand)
            for _ in power..<0 { exact = exact * 5 }
            return (exact, power)
        }
        let text = (try? Decimal128(parsing: Swift.abs(number).description))?.finite ?? (0, 0)
        return (WideCoefficient(text.coefficient), text.exponent)
    }

    static func decimal(_ number: Int128) -> Decimal128 {
        make(number < 0, WideCoefficient(number.magnitude), 0)
    }

    private static func infinity(_ isNegative: Bool) -> Decimal128 {
        isNegative ? Decimal128.infinity.negated : .infinity
    }

    static func add(_ a: Decimal128, _ b: Decimal128) -> Decimal128 {
        guard let left = a.finite, let right = b.finite else { return addSpecial(a, b) }
        let (upper, lower) = left.exponent >= right.exponent ? ((a, left), (b, right)) : ((b, right), (a, left))
        if upper.1.coefficient == 0, lower.1.coefficient == 0 {
            return make(a.isNegative && b.isNegative, WideCoefficient(0), lower.1.exponent)
        }
        if upper.1.coefficient == 0 { return lower.0 }
        // Beyond this distance the smaller number cannot change the 34 digits.
        let distance = min(upper.1.exponent - lower.1.exponent, 2 * digits + 2 - decimalDigits(upper.1.coefficient))
        let exponent = upper.1.exponent - distance
        let high = WideCoefficient(upper.1.coefficient).shifted(left: distance)
        var low = WideCoefficient(lower.1.coefficient)
        if exponent > lower.1.exponent { low = WideCoefficient(lower.1.coefficient == 0 ? 0 : 1) }
        if upper.0.isNegative == lower.0.isNegative { return make(upper.0.isNegative, high + low, exponent) }
        if high == low { return make(false, WideCoefficient(0), exponent) }
        return high > low
            ? make(upper.0.isNegative, high - low, exponent) : make(lower.0.isNegative, low - high, exponent)
    }

    private static func decimalDigits(_ coefficient: UInt128) -> Int { WideCoefficient(coefficient).digits }

    private static func addSpecial(_ a: Decimal128, _ b: Decimal128) -> Decimal128 {
        if a.isNaN || b.isNaN { return .nan }
        if a.isInfinite, b.isInfinite { return a.isNegative == b.isNegative ? a : .nan }
        return a.isInfinite ? a : b
    }

    static func multiply(_ a: Decimal128, _ b: Decimal128) -> Decimal128 {
        let isNegative = a.isNegative != b.isNegative
        guard let left = a.finite, let right = b.finite else {
            return a.isNaN || b.isNaN || a.isZero || b.isZero ? .nan : infinity(isNegative)
        }
        return make(isNegative, WideCoefficient(left.coefficient) * right.coefficient, left.exponent + right.exponent)
    }

    /// The divisor must not be zero.
    static func divide(_ a: Decimal128, _ b: Decimal128) -> Decimal128 {
        let isNegative = a.isNegative != b.isNegative
        guard let left = a.finite, let right = b.finite else {
            if a.isNaN || b.isNaN || (a.isInfinite && b.isInfinite) { return .nan }
            return a.isInfinite ? infinity(isNegative) : .zero
        }
        guard right.coefficient != 0 else { return .nan }
        let wanted = left.exponent - right.exponent
        guard left.coefficient != 0 else { return make(isNegative, WideCoefficient(0), wanted) }
        // Computes one digit more than the result has, and appends a sticky digit for a nonzero remainder.
        let shift = digits + 1 + decimalDigits(right.coefficient) - decimalDigits(left.coefficient)
        var (quotient, rest) = WideCoefficient(left.coefficient).shifted(left: shift)
            .quotientAndRemainder(dividingBy: right.coefficient)
        var exponent = wanted - shift
        if rest != 0 { return make(isNegative, quotient * 10 + WideCoefficient(1), exponent - 1) }
        while exponent < wanted {
            let (shorter, digit) = quotient.quotientAndRemainder(dividingBy: 10)
            guard digit == 0 else { break }
            (quotient, exponent) = (shorter, exponent + 1)
        }
        return make(isNegative, quotient, exponent)
    }

    /// The remainder of a truncating division; it has the dividend's sign.
    static func remainder(_ a: Decimal128, _ b: Decimal128) -> Decimal128 {
        guard let left = a.finite, let right = b.finite, right.coefficient != 0 else {
            return a.finite != nil && b.isInfinite ? a : .nan
        }
        let exponent = min(left.exponent, right.exponent)
        let widening = right.exponent - exponent
        guard widening + decimalDigits(right.coefficient) <= digits + 1 else { return a }
        let divisor = right.coefficient * WideCoefficient.powersOfTen[widening]
        var rest = left.coefficient % divisor
        for _ in 0..<(left.exponent - exponent) {
            rest = (WideCoefficient(rest) * 10).quotientAndRemainder(dividingBy: divisor).remainder
        }
        return make(a.isNegative, WideCoefficient(rest), exponent)
    }

    static func squareRoot(_ number: Decimal128) -> Decimal128 {
        guard let (coefficient, exponent) = number.finite, coefficient != 0, !number.isNegative else { return number }
        var shift = 2 * digits + 2 - decimalDigits(coefficient)
        if (exponent - shift) % 2 != 0 { shift -= 1 }
        let square = WideCoefficient(coefficient).shifted(left: shift)
        // Newton's method from above ends at the root, rounded down.
        var root: UInt128 = WideCoefficient.powersOfTen[digits + 2]
        while let quotient = square.quotientAndRemainder(dividingBy: root).quotient.narrow {
            let next = (root + quotient) / 2
            if next >= root { break }
            root = next
        }
        var result = (coefficient: WideCoefficient(root), exponent: (exponent - shift) / 2)
        guard WideCoefficient(root) * root == square else {
            return make(false, result.coefficient * 10 + WideCoefficient(1), result.exponent - 1)
        }
        while result.exponent < exponent / 2 {
            let (shorter, digit) = result.coefficient.quotientAndRemainder(dividingBy: 10)
            guard digit == 0 else { break }
            result = (shorter, result.exponent + 1)
        }
        return make(false, result.coefficient, result.exponent)
    }
}

extension DecimalArithmetic {
    /// Rounds to exactly this many decimals, for `$round` and similar operators. A number that would need more than 34
    /// digits is returned with 34.
    static func quantized(_ number: Decimal128, decimals: Int, _ rule: FloatingPointRoundingRule) -> Decimal128 {
        guard let (coefficient, exponent) = number.finite else { return number }
        let excess = -decimals - exponent
        if excess <= 0 {
            let padding = min(-excess, coefficient == 0 ? -excess : digits - decimalDigits(coefficient))
            guard coefficient != 0 else { return make(number.isNegative, WideCoefficient(0), -decimals) }
            return make(number.isNegative, WideCoefficient(coefficient).shifted(left: padding), exponent - padding)
        }
        guard excess <= 38 else {
            let isUp = coefficient != 0 && (rule == .up && !number.isNegative || rule == .down && number.isNegative)
            return make(number.isNegative, WideCoefficient(isUp ? 1 : 0), -decimals)
        }
        let power = WideCoefficient.powersOfTen[excess]
        let (quotient, rest) = coefficient.quotientAndRemainder(dividingBy: power)
        let isUp =
            switch rule {
            case .up: rest > 0 && !number.isNegative
            case .down: rest > 0 && number.isNegative
            case .towardZero: false
            default: rest > power / 2 || (rest == power / 2 && quotient % 2 == 1)
            }
        return make(number.isNegative, WideCoefficient(quotient + (isUp ? 1 : 0)), -decimals)
    }

    /// Removes digits and rounds half to even until `digits` are left.
    static func rounded(_ coefficient: WideCoefficient, digits: Int) -> (coefficient: UInt128, exponent: Int) {
        var excess = coefficient.digits - digits
        var quotient = coefficient
        guard excess > 0 else { return (coefficient.narrow ?? 0, 0) }
        var isExact = true
        while excess > 1 {
            let step = min(excess - 1, 30)
            let (shorter, rest) = quotient.quotientAndRemainder(dividingBy: WideCoefficient.powersOfTen[step])
            quotient = shorter
            isExact = isExact && rest == 0
            excess -= step
        }
        let (result, last) = quotient.quotientAndRemainder(dividingBy: 10)
        let whole = result.narrow ?? 0
        let isUp = last > 5 || (last == 5 && (!isExact || whole % 2 == 1))
        let removed = coefficient.digits - digits
        // Rounding up can add a digit, as 999 becomes 1000.
        if isUp, whole + 1 == WideCoefficient.powersOfTen[digits] { return ((whole + 1) / 10, removed + 1) }
        return (whole + (isUp ? 1 : 0), removed)
    }

    private static func make(
        _ isNegative: Bool, _ coefficient: WideCoefficient, _ exponent: Int, digits: Int = digits
    ) -> Decimal128 {
        let number = rounded(coefficient, digits: digits)
        if let result = Decimal128(
            isNegative: isNegative, coefficient: number.coefficient, exponent: exponent + number.exponent)
        {
            return result
        }
        let text = "\(isNegative ? "-" : "")\(number.coefficient)E\(exponent + number.exponent)"
        return (try? Decimal128(parsing: text)) ?? (exponent < 0 ? .zero : infinity(isNegative))
    }
}
