package import BSON
import SimKernel

/// A range of values in comparison order, as in `indexBounds` of `explain`.
package struct ValueInterval: Sendable, Hashable {
    package let low: BSONValue
    package let includesLow: Bool
    package let high: BSONValue
    package let includesHigh: Bool

    init(_ low: BSONValue, _ includesLow: Bool, _ high: BSONValue, _ includesHigh: Bool) {
        self.low = low
        self.includesLow = includesLow
        self.high = high
        self.includesHigh = includesHigh
    }

    static func point(_ value: BSONValue) -> ValueInterval { ValueInterval(value, true, value, true) }

    package static let all = ValueInterval(.minKey, true, .maxKey, true)

    var isPoint: Bool { includesLow && includesHigh && BSONValue.compare(low, high) == 0 }

    var isEmpty: Bool {
        let order = BSONValue.compare(low, high)
        return order > 0 || (order == 0 && !(includesLow && includesHigh))
    }

    /// With both ends swapped, as for a backward scan or a descending field.
    package var reversed: ValueInterval { ValueInterval(high, includesHigh, low, includesLow) }

    /// The interval as `explain` prints it, such as `[1, 5)`.
    package var text: String {
        "\(includesLow ? "[" : "(")\(Self.text(low)), \(Self.text(high))\(includesHigh ? "]" : ")")"
    }

    /// The server appends ".0" to every double without a point or an exponent, even to "inf".
    private static func text(_ end: BSONValue) -> String {
        if case .double(let number) = end, number.isInfinite { end.serverText + ".0" } else { end.serverText }
    }

    /// The text for an index with a collation, whose strings are sort keys.
    package var collatedText: String {
        let ends = [low, high].map { end in
            end.string.map { "CollationKey(0x\(Hexadecimal.text(Array($0.utf8))))" } ?? end.serverText
        }
        return "\(includesLow ? "[" : "(")\(ends[0]), \(ends[1])\(includesHigh ? "]" : ")")"
    }

    func contains(_ value: BSONValue) -> Bool {
        let below = BSONValue.compare(low, value)
        let above = BSONValue.compare(value, high)
        return (below < 0 || (below == 0 && includesLow)) && (above < 0 || (above == 0 && includesHigh))
    }

    func intersection(_ other: ValueInterval) -> ValueInterval {
        let lows = BSONValue.compare(low, other.low)
        let highs = BSONValue.compare(high, other.high)
        return ValueInterval(
            lows >= 0 ? low : other.low,
            lows > 0 ? includesLow : lows < 0 ? other.includesLow : includesLow && other.includesLow,
            highs <= 0 ? high : other.high,
            highs < 0 ? includesHigh : highs > 0 ? other.includesHigh : includesHigh && other.includesHigh)
    }

    /// The index keys of the values.
    package func keyRange(descending: Bool) -> KeyRange {
        let (first, last) = descending ? (reversed.low, reversed.high) : (low, high)
        let (isFirstIn, isLastIn) = descending ? (includesHigh, includesLow) : (includesLow, includesHigh)
        let start = KeyString(first, descending: descending)
        let end = KeyString(last, descending: descending)
        return KeyRange(
            low: isFirstIn ? start : start.afterPrefix, high: isLastIn ? end.afterPrefix : end)
    }

    /// Sorted, with adjacent intervals joined and empty ones removed.
    static func merged(_ intervals: [ValueInterval]) -> [ValueInterval] {
        var result: [ValueInterval] = []
        WorkMeter.spend(sorting: intervals.count)
        let sorted = StableSort.sorted(intervals.filter { !$0.isEmpty }) { a, b in
            let order = BSONValue.compare(a.low, b.low)
            return order != 0 ? order : a.includesLow == b.includesLow ? 0 : a.includesLow ? -1 : 1
        }
        for interval in sorted {
            guard let last = result.last, last.touches(interval) else {
                result.append(interval)
                continue
            }
            let order = BSONValue.compare(last.high, interval.high)
            result[result.count - 1] = ValueInterval(
                last.low, last.includesLow, order >= 0 ? last.high : interval.high,
                order > 0
                    ? last.includesHigh : order < 0 ? interval.includesHigh : last.includesHigh || interval.includesHigh
            )
        }
        return result
    }

    /// Whether an interval that does not begin earlier overlaps or continues this one.
    private func touches(_ next: ValueInterval) -> Bool {
        let order = BSONValue.compare(next.low, high)
        return order < 0 || (order == 0 && (includesHigh || next.includesLow))
    }

    /// All other values. The intervals must be sorted and disjoint.
    static func complement(_ intervals: [ValueInterval]) -> [ValueInterval] {
        var result: [ValueInterval] = []
        var (start, isIn) = (BSONValue.minKey, true)
        for interval in intervals {
            result.append(ValueInterval(start, isIn, interval.low, !interval.includesLow))
            (start, isIn) = (interval.high, !interval.includesHigh)
        }
        result.append(ValueInterval(start, isIn, .maxKey, true))
        return result.filter { !$0.isEmpty }
    }
}
