extension Arithmetic {
    /// The 52 fraction bits of sqrt(2).
    private static let sqrt2Fraction: UInt64 = 0x6_A09E_667F_3BCD

    /// The natural logarithm; NaN for negative numbers, minus infinity for 0.
    ///
    /// With x = 2^k (1 + f) and 1 + f between sqrt(1/2) and sqrt(2), s = f / (2 + f) turns ln(1 + f) into the quickly
    /// converging 2 (s + s^3/3 + s^5/5 + ...); f is added last, so that rounding the small terms does not affect it.
    package static func log(_ x: Double) -> Double {
        guard x > 0 else { return x == 0 ? -.infinity : .nan }
        guard x < .infinity else { return x }
        var exponent = 0
        var bits = x.bitPattern
        if x < Double.leastNormalMagnitude {
            bits = (x * 0x1p54).bitPattern
            exponent = -54
        }
        let fraction: UInt64 = bits & 0x000F_FFFF_FFFF_FFFF
        // 1 if the mantissa exceeds sqrt(2). A branch would often be mispredicted, because most arguments are random.
        let isHalved: UInt64 = (sqrt2Fraction &- fraction) >> 63
        exponent += Int(bits >> 52 &+ isHalved) - 1023
        let f = Double(bitPattern: fraction | (0x3FF &- isHalved) << 52) - 1
        let s = f / (2 + f)
        let halfSquare = 0.5 * f * f
        let rest = s * (halfSquare + tail(s * s))
        let k = Double(exponent)
        return k * ln2High - ((halfSquare - (rest + k * ln2Low)) - f)
    }

    /// 2 (z/3 + z^2/5 + ... + z^12/25): for z up to 0.0295 the next term is below 2^-62.
    @inline(__always)
    private static func tail(_ z: Double) -> Double {
        var sum = 2.0 / 25
        sum = sum * z + 2.0 / 23
        sum = sum * z + 2.0 / 21
        sum = sum * z + 2.0 / 19
        sum = sum * z + 2.0 / 17
        sum = sum * z + 2.0 / 15
        sum = sum * z + 2.0 / 13
        sum = sum * z + 2.0 / 11
        sum = sum * z + 2.0 / 9
        sum = sum * z + 2.0 / 7
        sum = sum * z + 2.0 / 5
        sum = sum * z + 2.0 / 3
        return sum * z
    }
}
