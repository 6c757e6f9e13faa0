/// A number with about 106 bits of precision, as the sum of two doubles. Magnitudes must be below 2^995.
struct DoubleDouble: ExpressibleByIntegerLiteral {
    /// The value, rounded to the nearest double.
    let high: Double
    private let low: Double

    init(_ high: Double, low: Double = 0) { (self.high, self.low) = (high, low) }

    init(integerLiteral value: Int) { self.init(Double(value)) }

    /// For integers of up to 64 bits.
    init(exactly value: some BinaryInteger) {
        self = Self.sum(Double(value >> 32) * 0x1p32, Double(value & 0xFFFF_FFFF))
    }

    /// Returns the value times 2^`exponent`.
    func scaled(by exponent: Int) -> Self {
        Self(
            Double(sign: .plus, exponent: exponent, significand: high),
            low: Double(sign: .plus, exponent: exponent, significand: low))
    }

    func squareRoot() -> Self {
        guard high > 0 else { return 0 }
        let root: Double = high.squareRoot()
        return Self.sum(root, (self - Self.product(root, root)).high / (2 * root))
    }

    static prefix func - (value: Self) -> Self { Self(-value.high, low: -value.low) }

    static func + (left: Self, right: Self) -> Self {
        let (highs, lows): (Self, Self) = (sum(left.high, right.high), sum(left.low, right.low))
        let partial: Self = sum(highs.high, highs.low + lows.high)
        return sum(partial.high, partial.low + lows.low)
    }

    static func - (left: Self, right: Self) -> Self { left + -right }

    static func * (left: Self, right: Self) -> Self {
        let highs: Self = product(left.high, right.high)
        return sum(highs.high, highs.low + (left.high * right.low + left.low * right.high))
    }

    static func / (left: Self, right: Self) -> Self {
        let estimate: Double = left.high / right.high
        return sum(estimate, (left - right * Self(estimate)).high / right.high)
    }

    /// The exact sum, by Knuth's algorithm.
    private static func sum(_ a: Double, _ b: Double) -> Self {
        let rounded: Double = a + b
        let partOfB: Double = rounded - a
        return Self(rounded, low: (a - (rounded - partOfB)) + (b - partOfB))
    }

    /// The exact product, by Dekker's algorithm.
    private static func product(_ a: Double, _ b: Double) -> Self {
        let (x, y, rounded): (Self, Self, Double) = (split(a), split(b), a * b)
        let error: Double = x.high * y.high - rounded + x.high * y.low + x.low * y.high
        return Self(rounded, low: error + x.low * y.low)
    }

    /// Splits a value into two 26-bit halves, whose products are exact.
    private static func split(_ value: Double) -> Self {
        let shifted: Double = value * (0x1p27 + 1)
        let upper: Double = shifted - (shifted - value)
        return Self(upper, low: value - upper)
    }
}
