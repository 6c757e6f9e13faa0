/// Elementary functions built from `+ - * /` only, so that every processor gives the same bits.
///
/// `log` and `exp` of a C library differ between processors in the last place. These stay within two units in the last
/// place of them.
package enum Arithmetic {
    /// The upper 33 bits of ln 2; its product with an exponent is exact.
    static let ln2High = 0x1.62e42feep-1
    /// ln 2 minus `ln2High`.
    static let ln2Low = 0x1.a39ef35793c76p-33

    /// Correctly rounded by IEEE 754.
    package static func sqrt(_ x: Double) -> Double { x.squareRoot() }

    /// `base` to the power `exponent`.
    ///
    /// Whole exponents up to 64 use multiplication. Others use `exp` and `log`, whose error grows with the result's
    /// logarithm: about one unit in the last place for each unit of it.
    package static func pow(_ base: Double, _ exponent: Double) -> Double {
        if exponent == 0 { return 1 }
        if abs(exponent) <= 64, exponent == Double(Int(exponent)) {
            return whole(base, Int(exponent))
        }
        if base == 0 { return exponent > 0 ? 0 : .infinity }
        guard base > 0 else { return .nan }
        return exp(exponent * log(base))
    }

    private static func whole(_ base: Double, _ exponent: Int) -> Double {
        var result = 1.0
        var square = base
        var rest = exponent.magnitude
        while rest > 0 {
            if rest & 1 == 1 { result *= square }
            square *= square
            rest >>= 1
        }
        return exponent < 0 ? 1 / result : result
    }
}
