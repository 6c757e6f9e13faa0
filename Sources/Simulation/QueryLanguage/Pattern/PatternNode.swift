/// The syntax tree of a regular expression.
///
/// The groups inside a node have consecutive numbers.
indirect enum PatternNode: Sendable, Hashable {
    case empty
    case one(CharacterSet)
    case sequence([PatternNode])
    case choice([PatternNode])
    /// `maximum` is nil for no limit; a lazy repetition prefers fewer.
    case repeated(PatternNode, minimum: Int, maximum: Int?, isLazy: Bool)
    case assertion(Assertion)
    /// A group that captures, numbered from 0 by its opening bracket.
    case group(Int, PatternNode)
    /// One of the pattern's lookarounds, with the groups that it sets.
    case lookaround(Int, groups: Range<Int>)

    enum Assertion: Sendable, Hashable {
        case textStart
        case textEnd
        /// The end, or before a final line feed.
        case lastLineEnd
        case lineStart
        case lineEnd
        case wordBoundary
        case noWordBoundary
    }
}

extension PatternNode {
    /// The numbers of the groups inside.
    var groups: Range<Int> {
        switch self {
        case .empty, .one, .assertion: 0..<0
        case .lookaround(_, let groups): groups
        case .repeated(let inner, _, _, _): inner.groups
        case .group(let number, let inner): number..<max(number + 1, inner.groups.upperBound)
        case .sequence(let parts), .choice(let parts):
            parts.map(\.groups).filter { !$0.isEmpty }.reduce(0..<0) { all, part in
                all.isEmpty ? part : min(all.lowerBound, part.lowerBound)..<max(all.upperBound, part.upperBound)
            }
        }
    }

    /// The number of scalars that it matches; nil if that varies.
    var fixedLength: Int? {
        switch self {
        case .empty, .assertion, .lookaround: return 0
        case .one: return 1
        case .group(_, let inner): return inner.fixedLength
        case .repeated(let inner, let minimum, let maximum, _):
            return minimum == maximum ? inner.fixedLength.map { $0 &* minimum } : nil
        case .sequence(let parts):
            let lengths = parts.compactMap(\.fixedLength)
            return lengths.count == parts.count ? lengths.reduce(0, &+) : nil
        case .choice(let branches):
            let lengths = Set(branches.map(\.fixedLength))
            return lengths.count == 1 ? lengths.first.flatMap(\.self) : nil
        }
    }

    /// Matches the same texts when it is run from right to left.
    var reversed: PatternNode {
        switch self {
        case .empty, .one, .assertion, .lookaround: self
        case .group(_, let inner): inner.reversed
        case .repeated(let inner, let minimum, let maximum, let isLazy):
            .repeated(inner.reversed, minimum: minimum, maximum: maximum, isLazy: isLazy)
        case .sequence(let parts): .sequence(parts.reversed().map(\.reversed))
        case .choice(let branches): .choice(branches.map(\.reversed))
        }
    }
}
