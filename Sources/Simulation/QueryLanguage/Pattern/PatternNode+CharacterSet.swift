import SimKernel

extension PatternNode {
    /// The scalars that one step of a pattern accepts.
    struct CharacterSet: Sendable, Hashable {
        /// Sorted and disjoint.
        let ranges: [ClosedRange<UInt32>]
        /// Further scalars, as a mask of `UnicodeProperties.categoryBit`.
        let categories: UInt32
        let isNegated: Bool

        init(_ ranges: [ClosedRange<UInt32>] = [], categories: UInt32 = 0, negated: Bool = false) {
            self.ranges = ranges.count > 1 ? Self.merged(ranges) : ranges
            self.categories = categories
            isNegated = negated
        }

        func contains(_ scalar: UInt32) -> Bool {
            let index = ranges.partitioningIndex { $0.upperBound >= scalar }
            if index < ranges.count, ranges[index].lowerBound <= scalar { return !isNegated }
            return (categories != 0 && categories & UnicodeProperties.categoryBit(of: scalar) != 0) != isNegated
        }

        /// Its only scalar, if it has exactly one.
        var scalar: UInt32? { ranges.count == 1 && ranges[0].count == 1 ? ranges[0].lowerBound : nil }

        /// All other scalars, for a set that has either ranges or categories. It can be joined with other sets.
        var complement: CharacterSet {
            guard categories == 0 else { return CharacterSet(categories: ~categories) }
            var gaps: [ClosedRange<UInt32>] = []
            var next: UInt32 = 0
            for range in ranges {
                if range.lowerBound > next { gaps.append(next...(range.lowerBound - 1)) }
                next = range.upperBound + 1
            }
            if next <= 0x10FFFF { gaps.append(next...0x10FFFF) }
            return CharacterSet(gaps)
        }

        private static func merged(_ ranges: [ClosedRange<UInt32>]) -> [ClosedRange<UInt32>] {
            var merged: [ClosedRange<UInt32>] = []
            for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
                if let last = merged.last, range.lowerBound <= last.upperBound + 1 {
                    merged[merged.count - 1] = last.lowerBound...max(last.upperBound, range.upperBound)
                } else {
                    merged.append(range)
                }
            }
            return merged
        }

        static let digits = CharacterSet([0x30...0x39])
        static let word = CharacterSet([0x30...0x39, 0x41...0x5A, 0x5F...0x5F, 0x61...0x7A])
        static let space = CharacterSet([0x09...0x0D, 0x20...0x20])
        static let horizontalSpace = CharacterSet([0x09...0x09, 0x20...0x20, 0xA0...0xA0])
        static let anything = CharacterSet([0...0x10FFFF])
        static let notLineFeed = CharacterSet([0x0A...0x0A], negated: true)
    }
}
