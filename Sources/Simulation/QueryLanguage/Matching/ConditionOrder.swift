import BSON

extension MatchNode {
    /// The filter with its conditions sorted by operator and then by path, as the server tests them. The last one on an
    /// array gives the position for `$`.
    var inServerOrder: MatchNode {
        guard case .all = self else { return self }
        return .all(
            StableSort.sorted(conjuncts) { left, right in
                guard case .field(let leftPath, _) = left, case .field(let rightPath, _) = right,
                    left.testOrder == right.testOrder
                else { return left.testOrder - right.testOrder }
                return BSONValue.compare(.string(leftPath.text), .string(rightPath.text))
            })
    }

    /// The conditions that must all hold, without nested `$and`.
    var conjuncts: [MatchNode] { if case .all(let nodes) = self { nodes.flatMap(\.conjuncts) } else { [self] } }

    private var testOrder: Int {
        guard case .field(_, let predicate) = self else { return 0 }
        return predicate.testOrder
    }
}

extension MatchPredicate {
    fileprivate var testOrder: Int {
        switch self {
        case .elementMatches: 1
        case .elementSatisfies: 2
        case .equal: 3
        case .isIn(let values, let patterns) where values.count == 1 && patterns.isEmpty: 3
        case .lessOrEqual: 4
        case .less: 5
        case .greater: 6
        case .greaterOrEqual: 7
        case .pattern: 8
        case .modulo: 9
        case .isIn: 10
        case .collated(let comparison): comparison.given.testOrder
        default: 11
        }
    }
}
