package import BSON

/// A filter as a tree.
package indirect enum MatchNode: Sendable {
    case all([MatchNode])
    case any([MatchNode])
    case none([MatchNode])
    case always
    case never
    case field(FieldPath, MatchPredicate)
    case expression(Expression)
    case schema(JSONSchema)
}

/// A condition on one path.
package enum MatchPredicate: Sendable {
    case equal(BSONValue)
    case less(BSONValue)
    case lessOrEqual(BSONValue)
    case greater(BSONValue)
    case greaterOrEqual(BSONValue)
    /// The values are distinct and in order.
    case isIn([BSONValue], [Pattern])
    case exists
    case type(TypeSet)
    case modulo(divisor: Int64, remainder: Int64)
    case pattern(Pattern)
    case size(Int)
    /// `$elemMatch` with a filter for elements that are documents.
    case elementMatches(MatchNode)
    /// `$elemMatch` with operators on the elements themselves.
    case elementSatisfies([MatchPredicate])
    case bits(BitTest)
    case not([MatchPredicate])
    /// A comparison with strings under a collation other than simple.
    indirect case collated(CollatedComparison)
    /// The keys that a comparison in `$expr` allows. It only gives bounds, and leaves the test to the expression.
    indirect case keys(ValueInterval)

    /// Whether the predicate also applies to the elements of an array at the path's end.
    var leaf: LeafArrays {
        switch self {
        case .size, .elementMatches, .elementSatisfies, .exists: .whole
        default: .expanded
        }
    }
}
