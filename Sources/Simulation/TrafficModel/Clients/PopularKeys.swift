import SimKernel

/// Keys from 1 to `count` with a Zipf distribution: key k is requested in proportion to k^-skew.
///
/// They are drawn by rejection-inversion (Hörmann and Derflinger, 1996), which needs no table.
struct PopularKeys: Sendable, Hashable {
    static let limit: Int64 = 1_000_000

    private let count: Double
    private let skew: Double
    /// The part of the integral from which a draw is taken.
    private var start = 0.0
    private var end = 0.0
    /// A draw that is at most this far below its key is accepted without the exact test.
    private var squeeze = 0.0

    init(count: Int64, skew: Double) {
        self.count = Double(count)
        // The general formulas lose their precision next to 1.
        self.skew = abs(skew - 1) < 1e-6 ? 1 : skew
        start = integral(1.5) - 1
        end = integral(self.count + 0.5)
        squeeze = 2 - inverse(integral(2.5) - weight(2))
    }

    func draw(_ generator: inout Generator) -> Int32 {
        while true {
            let area = start + generator.unit() * (end - start)
            let point = inverse(area)
            let key = min(max(point.rounded(), 1), count)
            if key - point <= squeeze || area >= integral(key + 0.5) - weight(key) { return Int32(key) }
        }
    }

    var all: ClosedRange<Int> { 1...Int(count) }

    /// The approximate share of the draws that are one of these keys.
    func share(of keys: ClosedRange<Int>) -> Double {
        let from = keys.lowerBound == 1 ? start : integral(Double(keys.lowerBound) - 0.5)
        return (integral(Double(keys.upperBound) + 0.5) - from) / (end - start)
    }

    private func weight(_ key: Double) -> Double { Arithmetic.pow(key, -skew) }

    /// The integral of `weight` from 1 to `point`.
    private func integral(_ point: Double) -> Double {
        skew == 1 ? Arithmetic.log(point) : (Arithmetic.pow(point, 1 - skew) - 1) / (1 - skew)
    }

    private func inverse(_ area: Double) -> Double {
        skew == 1 ? Arithmetic.exp(area) : Arithmetic.pow(1 + area * (1 - skew), 1 / (1 - skew))
    }
}
