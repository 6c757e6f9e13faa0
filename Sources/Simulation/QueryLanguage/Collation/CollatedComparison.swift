import BSON

/// A filter's comparison with strings under a collation.
///
/// It gives no bounds for shard keys and simple indexes, which are ordered byte by byte. See `Matcher.keyed(by:)`.
package struct CollatedComparison: Sendable {
    package let given: MatchPredicate
    /// The same comparison with the operand's sort key.
    let keyed: MatchPredicate
    let collation: Collation

    func holds(_ value: BSONValue?) -> Bool {
        var ignored: Int?
        // Regular expressions ignore the collation.
        guard case .isIn(let keys, let patterns) = keyed else {
            return keyed.holds(value.map(collation.key), offset: &ignored)
        }
        return MatchComparison.contains(keys, value.map(collation.key))
            || patterns.contains { MatchComparison.fits($0, value) }
    }
}

extension MatchNode {
    /// The filter with its strings compared by a collation. As on a server, `$jsonSchema` ignores it.
    func collated(by collation: Collation) -> MatchNode {
        collation.isSimple ? self : replacingPredicates { $0.collated(by: collation) }
    }

    func replacingPredicates(_ body: (MatchPredicate) -> MatchPredicate) -> MatchNode {
        replacingFields { .field($0, body($1)) }
    }

    fileprivate func replacingFields(_ body: (FieldPath, MatchPredicate) -> MatchNode) -> MatchNode {
        switch self {
        case .all(let nodes): .all(nodes.map { $0.replacingFields(body) })
        case .any(let nodes): .any(nodes.map { $0.replacingFields(body) })
        case .none(let nodes): .none(nodes.map { $0.replacingFields(body) })
        case .field(let path, let predicate): body(path, predicate)
        case .always, .never, .expression, .schema: self
        }
    }

    /// Each condition that the keys cannot decide is replaced by an expression.
    fileprivate func keyed(by collation: Collation) -> MatchNode {
        replacingFields { path, predicate in
            predicate.keyed(by: collation).map { .field(path, $0) } ?? .expression(.constant(true))
        }
    }
}

extension MatchPredicate {
    func collated(by collation: Collation) -> MatchPredicate {
        let keyed: MatchPredicate
        switch self {
        case .elementMatches(let node): return .elementMatches(node.collated(by: collation))
        case .elementSatisfies(let inner): return .elementSatisfies(inner.map { $0.collated(by: collation) })
        case .not(let inner): return .not(inner.map { $0.collated(by: collation) })
        case _ where !comparesStrings: return self
        case .equal(let value): keyed = .equal(collation.key(value))
        case .less(let value): keyed = .less(collation.key(value))
        case .lessOrEqual(let value): keyed = .lessOrEqual(collation.key(value))
        case .greater(let value): keyed = .greater(collation.key(value))
        case .greaterOrEqual(let value): keyed = .greaterOrEqual(collation.key(value))
        case .keys(let range):
            keyed = .keys(
                ValueInterval(
                    collation.key(range.low), range.includesLow, collation.key(range.high), range.includesHigh))
        case .isIn(let values, let patterns):
            keyed = .isIn(SortedValues(collation.keys(values), .simple).values, patterns)
        default: return self
        }
        return .collated(CollatedComparison(given: self, keyed: keyed, collation: collation))
    }

    private var comparesStrings: Bool {
        switch self {
        case .equal(let value), .less(let value), .lessOrEqual(let value), .greater(let value),
            .greaterOrEqual(let value):
            Collation.affects(value)
        case .isIn(let values, _): values.contains(where: Collation.affects)
        case .keys(let interval): Collation.affects(interval.low) || Collation.affects(interval.high)
        default: false
        }
    }

    private var hasPatterns: Bool {
        switch self {
        case .pattern: true
        case .isIn(_, let patterns): !patterns.isEmpty
        default: false
        }
    }

    /// The condition on the sort keys of a collation; nil if they cannot decide it.
    fileprivate func keyed(by collation: Collation) -> MatchPredicate? {
        func all(_ predicates: [MatchPredicate]) -> [MatchPredicate]? {
            let keyed = predicates.compactMap { $0.keyed(by: collation) }
            return keyed.count == predicates.count ? keyed : nil
        }
        switch self {
        case .collated(let inner): return inner.collation == collation && !inner.keyed.hasPatterns ? inner.keyed : nil
        case .elementMatches(let node): return .elementMatches(node.keyed(by: collation))
        case .elementSatisfies(let inner): return all(inner).map(Self.elementSatisfies)
        case .not(let inner): return all(inner).map(Self.not)
        default: return comparesStrings || hasPatterns ? nil : self
        }
    }
}

extension Matcher {
    /// The filter as an index with this collation sees it. The result serves for bounds, not for matching documents.
    package func keyed(by collation: Collation) -> Matcher {
        collation.isSimple ? self : Matcher(root: root.keyed(by: collation), constants: constants)
    }
}
