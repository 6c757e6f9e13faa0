import Foundation

/// `**` and `Math.pow`. Unlike C's `pow`, JavaScript gives NaN for `1 ** NaN` and `1 ** Infinity`.
enum Power {
    static func raise(_ base: Double, _ exponent: Double) -> Double {
        if exponent.isNaN { return .nan }
        if exponent == 0 { return 1 }
        if base.magnitude == 1, exponent.isInfinite { return .nan }
        return pow(base, exponent)
    }
}
