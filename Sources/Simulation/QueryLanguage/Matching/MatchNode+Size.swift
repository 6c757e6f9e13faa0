extension MatchNode {
    /// The number of conditions, at all levels.
    var conditionCount: Int {
        switch self {
        case .all(let nodes), .any(let nodes), .none(let nodes): nodes.reduce(1) { $0 + $1.conditionCount }
        case .field(_, let predicate): predicate.conditionCount
        case .always, .never, .expression, .schema: 1
        }
    }
}

extension MatchPredicate {
    var conditionCount: Int {
        switch self {
        case .elementMatches(let node): 1 + node.conditionCount
        case .elementSatisfies(let predicates), .not(let predicates): predicates.reduce(1) { $0 + $1.conditionCount }
        case .isIn(_, let patterns): 1 + patterns.count
        default: 1
        }
    }
}
