/// An unsigned integer of 256 bits, enough for the product of two decimal coefficients. Operations must not overflow.
struct WideCoefficient: Sendable, Hashable, Comparable {
    private(set) var high: UInt128
    private(set) var low: UInt128

    init(_ low: UInt128) { (high, self.low) = (0, low) }

    private init(high: UInt128, low: UInt128) { (self.high, self.low) = (high, low) }

    /// 10 to the power 0...38.
    static let powersOfTen: [UInt128] = (0..<38).reduce(into: [1]) { powers, _ in
        powers.append(powers[powers.count - 1] * 10)
    }

    static func < (a: WideCoefficient, b: WideCoefficient) -> Bool { (a.high, a.low) < (b.high, b.low) }

    static func + (a: WideCoefficient, b: WideCoefficient) -> WideCoefficient {
        let (low, carry) = a.low.addingReportingOverflow(b.low)
        return WideCoefficient(high: a.high &+ b.high &+ (carry ? 1 : 0), low: low)
    }

    static func - (a: WideCoefficient, b: WideCoefficient) -> WideCoefficient {
        let (low, borrow) = a.low.subtractingReportingOverflow(b.low)
        return WideCoefficient(high: a.high &- b.high &- (borrow ? 1 : 0), low: low)
    }

    static func * (a: WideCoefficient, factor: UInt128) -> WideCoefficient {
        let (carry, low) = a.low.multipliedFullWidth(by: factor)
        return WideCoefficient(high: a.high &* factor &+ carry, low: low)
    }

    func quotientAndRemainder(dividingBy divisor: UInt128) -> (quotient: WideCoefficient, remainder: UInt128) {
        let (upper, rest) = high.quotientAndRemainder(dividingBy: divisor)
        let (lower, remainder) = divisor.dividingFullWidth((rest, low))
        return (WideCoefficient(high: upper, low: lower), remainder)
    }

    /// Times 10 to the power `count`, at most 76.
    func shifted(left count: Int) -> WideCoefficient {
        let first = min(count, 38)
        return self * Self.powersOfTen[first] * Self.powersOfTen[count - first]
    }

    /// Nil if it has more than 128 bits.
    var narrow: UInt128? { high == 0 ? low : nil }

    /// The number of decimal digits; 0 for zero.
    var digits: Int {
        var count = 0
        var rest = self
        while rest.high > 0 {
            rest = rest.quotientAndRemainder(dividingBy: Self.powersOfTen[19]).quotient
            count += 19
        }
        return count + (Self.powersOfTen.firstIndex { rest.low < $0 } ?? 39)
    }
}
