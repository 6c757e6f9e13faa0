extension PortableMath {
    private static let halfPi = DoubleDouble(0x1.921fb54442d18p0, low: 0x1.1a62633145c07p-54)
    /// The bits of 2/pi: 64 before the binary point, and enough after it for the largest double.
    private static let twoOverPi: [UInt64] = [
        0, 0xA2F9_836E_4E44_1529, 0xFC27_57D1_F534_DDC0, 0xDB62_9599_3C43_9041,
        0xFE51_63AB_DEBB_C561, 0xB724_6E3A_424D_D2E0, 0x0649_2EEA_09D1_921C, 0xFE1D_EB1C_B129_A73E,
        0xE882_35F5_2EBB_4484, 0xE99C_7026_B45F_7E41, 0x3991_D639_8353_39F4, 0x9C84_5F8B_BDF9_283B,
        0x1FF8_97FF_DE05_980F, 0xEF2F_118B_5A0A_6D1F, 0x6D36_7ECF_27CB_09B7, 0x4F46_3F66_9E5F_EA2D,
        0x7527_BAC7_EBE5_F17B, 0x3D07_39F7_8A52_92EA, 0x6BFB_5FB1_1F8D_5D08, 0x5603_3046_FC7B_6BAB,
    ]

    static func sin(_ x: Double) -> Double { odd(x) { $0.isInfinite ? .nan : sine($0, plusQuadrants: 0).high } }

    static func cos(_ x: Double) -> Double { x.isFinite ? sine(x.magnitude, plusQuadrants: 1).high : .nan }

    static func tan(_ x: Double) -> Double {
        odd(x) { $0.isInfinite ? .nan : (sine($0, plusQuadrants: 0) / sine($0, plusQuadrants: 1)).high }
    }

    static func asin(_ x: Double) -> Double { odd(x) { $0 > 1 ? .nan : angle(DoubleDouble($0), otherSide($0)).high } }

    static func acos(_ x: Double) -> Double { x.magnitude <= 1 ? angle(otherSide(x), DoubleDouble(x)).high : .nan }

    static func atan(_ x: Double) -> Double { atan2(x, 1) }

    static func atan2(_ y: Double, _ x: Double) -> Double {
        if x.isNaN || y.isNaN { return .nan }
        if x > 0, (y / x).magnitude < tiny { return y / x }
        let larger: Double = max(x.magnitude, y.magnitude)
        guard larger > 0 else { return x.sign == .minus ? Double(signOf: y, magnitudeOf: .pi) : y }
        let normalized: (Double) -> DoubleDouble = { value in
            guard larger.isInfinite else { return DoubleDouble(value).scaled(by: -larger.exponent) }
            return DoubleDouble(Double(signOf: value, magnitudeOf: value.isInfinite ? 1 : 0))
        }
        return Double(signOf: y, magnitudeOf: angle(normalized(y.magnitude), normalized(x)).high)
    }

    /// The angle of the point x, y, where y is not negative.
    private static func angle(_ y: DoubleDouble, _ x: DoubleDouble) -> DoubleDouble {
        if x.high < 0 { return halfPi.scaled(by: 1) - angle(y, -x) }
        if y.high > x.high { return halfPi - angle(x, y) }
        // Halving the angle twice shortens the series.
        var tangent: DoubleDouble = y / x
        for _ in 0..<2 {
            let secant: DoubleDouble = (tangent * tangent + 1).squareRoot()
            tangent = tangent / (secant + 1)
        }
        return Series.atan(tangent).scaled(by: 2)
    }

    /// Returns sqrt(1 - x^2).
    private static func otherSide(_ x: Double) -> DoubleDouble { (1 - DoubleDouble(x) * DoubleDouble(x)).squareRoot() }

    private static func sine(_ x: Double, plusQuadrants offset: UInt64) -> DoubleDouble {
        let (quadrants, rest): (UInt64, DoubleDouble) = x < 0.78 ? (0, DoubleDouble(x)) : reduced(angle: x)
        let value: DoubleDouble = (quadrants + offset) & 1 == 0 ? Series.sin(rest) : Series.cos(rest)
        return (quadrants + offset) & 2 == 0 ? value : -value
    }

    /// x = `quadrants` pi/2 + `rest`, apart from whole turns. This is the method of Payne and Hanek: it multiplies x by
    /// 192 bits of 2/pi, skipping the leading bits, which only add multiples of 2 pi.
    private static func reduced(angle x: Double) -> (quadrants: UInt64, rest: DoubleDouble) {
        let significand: UInt64 = x.significandBitPattern | 1 << 52
        let (index, shift): (Int, Int) = (x.exponent + 10).quotientAndRemainder(dividingBy: 64)
        let product: (Int) -> (high: UInt64, low: UInt64) = { word in
            let bits: UInt64 = twoOverPi[index + word] << shift | twoOverPi[index + word + 1] >> (64 - shift)
            return significand.multipliedFullWidth(by: bits)
        }
        let (first, second, third) = (product(0), product(1), product(2))
        let (middle, carry): (UInt64, Bool) = second.low.addingReportingOverflow(third.high)
        // Two bits count the quadrants. The others are a signed fraction of a quadrant.
        let top: UInt64 = first.low &+ second.high &+ (carry ? 1 : 0)
        var fraction = DoubleDouble(exactly: Int64(bitPattern: top << 2) >> 2)
        fraction = fraction + DoubleDouble(exactly: middle).scaled(by: -64)
        fraction = fraction + DoubleDouble(exactly: third.low).scaled(by: -128)
        return ((top &+ 1 << 61) >> 62, fraction.scaled(by: -62) * halfPi)
    }
}
