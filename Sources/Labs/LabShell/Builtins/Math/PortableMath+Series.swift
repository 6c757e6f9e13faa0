extension PortableMath {
    /// Taylor series for small arguments, precise to about 90 bits.
    enum Series {
        /// 1/0!, 1/1!, 1/2!, ...
        private static let inverseFactorials: [DoubleDouble] = (1...25).reduce(into: [1]) { (terms, n: Int) in
            terms.append(terms[n - 1] / DoubleDouble(Double(n)))
        }
        /// 1/1, 1/3, 1/5, ...
        private static let inverseOdds: [DoubleDouble] = (0..<20).map { (n: Int) in 1 / DoubleDouble(Double(2 * n + 1))
        }

        /// For magnitudes up to ln(2)/2.
        static func expm1(_ x: DoubleDouble) -> DoubleDouble { x * sum(x, terms: 20) { inverseFactorials[$0 + 1] } }

        /// For magnitudes up to pi/4.
        static func sin(_ x: DoubleDouble) -> DoubleDouble {
            x * sum(-(x * x), terms: 13) { inverseFactorials[2 * $0 + 1] }
        }

        /// For magnitudes up to pi/4.
        static func cos(_ x: DoubleDouble) -> DoubleDouble { sum(-(x * x), terms: 13) { inverseFactorials[2 * $0] } }

        /// For magnitudes up to 0.2.
        static func atan(_ x: DoubleDouble) -> DoubleDouble { x * sum(-(x * x), terms: 20) { inverseOdds[$0] } }

        /// For magnitudes up to 0.2.
        static func atanh(_ x: DoubleDouble) -> DoubleDouble { x * sum(x * x, terms: 20) { inverseOdds[$0] } }

        private static func sum(_ x: DoubleDouble, terms: Int, coefficient: (Int) -> DoubleDouble) -> DoubleDouble {
            var sum: DoubleDouble = 0
            for power in (0..<terms).reversed() { sum = sum * x + coefficient(power) }
            return sum
        }
    }
}
