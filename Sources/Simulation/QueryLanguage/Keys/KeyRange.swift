package import BSON

/// A half-open range [low, high) of index keys.
package struct KeyRange: Sendable, Hashable {
    package let low: KeyString
    package let high: KeyString

    package init(low: KeyString, high: KeyString) {
        self.low = low
        self.high = high
    }

    package static let all = KeyRange(low: .lowest, high: .highest)

    /// All keys that begin with these values.
    package static func prefix(_ key: KeyString) -> KeyRange { KeyRange(low: key, high: key.afterPrefix) }

    package var isEmpty: Bool { !(low < high) }

    package func contains(_ key: KeyString) -> Bool { !(key < low) && key < high }

    package func intersection(_ other: KeyRange) -> KeyRange {
        KeyRange(low: max(low, other.low), high: min(high, other.high))
    }

    /// Sorted, with overlapping ranges joined.
    package static func merged(_ ranges: [KeyRange]) -> [KeyRange] {
        if ranges.count < 2 { return ranges }
        var result: [KeyRange] = []
        for range in ranges.sorted(by: { $0.low < $1.low }) {
            if let last = result.last, !(last.high < range.low) {
                result[result.count - 1] = KeyRange(low: last.low, high: max(last.high, range.high))
            } else {
                result.append(range)
            }
        }
        return result
    }
}
