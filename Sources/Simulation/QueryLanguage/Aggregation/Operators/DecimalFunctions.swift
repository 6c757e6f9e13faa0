import BSON

/// Exponential, logarithmic and trigonometric functions by their series, with 34 digits. A double's result is rounded from
/// them, so that it is the nearest one on every processor.
enum DecimalFunctions {
    private static let one = Decimal128(1)
    private static let two = Decimal128(2)
    private static let ten = Decimal128(10)
    static let pi = constant("3.141592653589793238462643383279503")
    /// The error of the constant `pi`: the true value minus `pi`.
    private static let piLow = constant("-1.158028306006248941790250554076922E-34")
    private static let ln10 = constant("2.302585092994045684017991454684364")

    private static func constant(_ text: String) -> Decimal128 { (try? Decimal128(parsing: text)) ?? .nan }

    private static func add(_ a: Decimal128, _ b: Decimal128) -> Decimal128 { DecimalArithmetic.add(a, b) }
    private static func multiply(_ a: Decimal128, _ b: Decimal128) -> Decimal128 { DecimalArithmetic.multiply(a, b) }
    private static func divide(_ a: Decimal128, _ b: Decimal128) -> Decimal128 { DecimalArithmetic.divide(a, b) }

    /// 1 + x/(a b) (1 + x/(c d) (1 + ...)), the common form of the series.
    private static func nested(_ x: Decimal128, _ divisors: [Int64]) -> Decimal128 {
        var sum = one
        for divisor in divisors.reversed() { sum = add(one, divide(multiply(x, sum), Decimal128(divisor))) }
        return sum
    }

    static func exp(_ x: Decimal128) -> Decimal128 {
        guard let number = x.finite.map({ _ in x.double }) else { return x.isInfinite && x.isNegative ? .zero : x }
        guard Swift.abs(number) < 15_000 else { return number < 0 ? .zero : .infinity }
        // e^x = 10^k e^r, with r small enough after eight halvings for a short series.
        let power = (number / 2.302_585_092_994_046).rounded()
        let rest = add(x, multiply(Decimal128(-Int64(power)), ln10))
        var result = nested(divide(rest, Decimal128(256)), Array(1...14))
        for _ in 0..<8 { result = multiply(result, result) }
        return multiply(result, constant("1E\(Int(power))"))
    }

    /// The argument must be greater than 0.
    static func ln(_ x: Decimal128) -> Decimal128 {
        guard let (coefficient, exponent) = x.finite else { return x }
        // x = 10^k m with m between 0.3 and 3.2.
        let digits = WideCoefficient(coefficient).digits
        var power = digits + exponent
        var mantissa = multiply(Decimal128(1), multiply(x, constant("1E\(-power)")))
        if mantissa.double < 0.316 { (mantissa, power) = (multiply(mantissa, ten), power - 1) }
        // ln m = 2 (t + t^3/3 + ...) with t = (r - 1) / (r + 1), for r the 16th root of m.
        var root = mantissa
        for _ in 0..<4 { root = DecimalArithmetic.squareRoot(root) }
        let t = divide(add(root, one.negated), add(root, one))
        let square = multiply(t, t)
        var sum = Decimal128.zero
        for n in stride(from: Int64(27), through: 1, by: -2) {
            sum = add(divide(one, Decimal128(n)), multiply(square, sum))
        }
        return add(multiply(multiply(t, sum), Decimal128(32)), multiply(Decimal128(Int64(power)), ln10))
    }

    static func power(_ base: Decimal128, _ exponent: Decimal128) -> Decimal128 {
        if exponent.isZero { return one }
        if let whole = exponent.int64, whole.magnitude <= 1_000 {
            var (result, square, rest) = (one, base, whole.magnitude)
            while rest > 0 {
                if rest & 1 == 1 { result = multiply(result, square) }
                square = multiply(square, square)
                rest >>= 1
            }
            return whole < 0 ? divide(one, result) : result
        }
        if base.isNaN || exponent.isNaN { return .nan }
        if base.isZero { return exponent.isNegative ? .infinity : .zero }
        return base.isNegative ? .nan : exp(multiply(exponent, ln(base)))
    }
}

extension DecimalFunctions {
    static func sine(_ x: Decimal128) -> Decimal128 { quarter(x, ahead: 0) }
    static func cosine(_ x: Decimal128) -> Decimal128 { quarter(x, ahead: 1) }

    /// The sine of x plus `ahead` right angles. First x is reduced to within half a right angle of a multiple.
    private static func quarter(_ x: Decimal128, ahead: Int64) -> Decimal128 {
        guard x.finite != nil, Swift.abs(x.double) < 1e15 else { return .nan }
        let turns = Int64((x.double / 1.570_796_326_794_896_6).rounded())
        let half = divide(Decimal128(-turns), two)
        let rest = add(add(x, multiply(half, pi)), multiply(half, piLow))
        let square = multiply(rest, rest).negated
        let quadrant = (turns + ahead) & 3
        let value =
            quadrant & 1 == 0
            ? multiply(rest, nested(square, (1...15).map { 2 * $0 * (2 * $0 + 1) }))
            : nested(square, (1...15).map { 2 * $0 * (2 * $0 - 1) })
        return quadrant & 2 == 0 ? value : value.negated
    }

    static func arcTangent(_ x: Decimal128) -> Decimal128 {
        if x.isNegative { return arcTangent(x.negated).negated }
        if x.isInfinite { return divide(pi, two) }
        if x.double > 1 { return add(divide(pi, two), arcTangent(divide(one, x)).negated) }
        // Each step halves the angle: atan x = 2 atan(x / (1 + sqrt(1 + x^2))).
        var small = x
        for _ in 0..<4 {
            small = divide(small, add(one, DecimalArithmetic.squareRoot(add(one, multiply(small, small)))))
        }
        let square = multiply(small, small).negated
        var sum = Decimal128.zero
        for n in stride(from: Int64(29), through: 1, by: -2) {
            sum = add(divide(one, Decimal128(n)), multiply(square, sum))
        }
        return multiply(multiply(small, sum), Decimal128(16))
    }

    static func arcTangent(_ y: Decimal128, _ x: Decimal128) -> Decimal128 {
        if x.isZero { return y.isZero ? .zero : y.isNegative ? divide(pi, two).negated : divide(pi, two) }
        let angle = arcTangent(divide(y, x))
        return x.isNegative ? add(angle, y.isNegative ? pi.negated : pi) : angle
    }

    /// The other side of a right triangle with hypotenuse 1.
    private static func side(_ x: Decimal128) -> Decimal128 {
        DecimalArithmetic.squareRoot(multiply(add(one, x.negated), add(one, x)))
    }

    static func arcSine(_ x: Decimal128) -> Decimal128 { arcTangent(x, side(x)) }
    static func arcCosine(_ x: Decimal128) -> Decimal128 { arcTangent(side(x), x) }

    /// Half of e^x plus or minus e^-x.
    private static func hyperbolic(_ x: Decimal128, isSine: Bool) -> Decimal128 {
        let (grown, shrunk) = (exp(x), exp(x.negated))
        return divide(add(grown, isSine ? shrunk.negated : shrunk), two)
    }

    static func hyperbolicSine(_ x: Decimal128) -> Decimal128 { hyperbolic(x, isSine: true) }
    static func hyperbolicCosine(_ x: Decimal128) -> Decimal128 { hyperbolic(x, isSine: false) }

    static func hyperbolicTangent(_ x: Decimal128) -> Decimal128 {
        guard Swift.abs(x.double) < 50 else { return x.isNegative ? one.negated : one }
        return divide(hyperbolicSine(x), hyperbolicCosine(x))
    }

    static func inverseHyperbolicSine(_ x: Decimal128) -> Decimal128 {
        guard x.finite != nil else { return x }
        if x.isNegative { return inverseHyperbolicSine(x.negated).negated }
        return ln(add(x, DecimalArithmetic.squareRoot(add(multiply(x, x), one))))
    }

    static func inverseHyperbolicCosine(_ x: Decimal128) -> Decimal128 {
        guard x.finite != nil else { return x }
        return ln(add(x, DecimalArithmetic.squareRoot(add(multiply(x, x), one.negated))))
    }

    static func inverseHyperbolicTangent(_ x: Decimal128) -> Decimal128 {
        let rest = add(one, x.negated)
        guard !rest.isZero else { return .infinity }
        guard x.double > -1 else { return Decimal128.infinity.negated }
        return divide(ln(divide(add(one, x), rest)), two)
    }
}
