import BSON
import SimKernel

/// Whether one filter implies another: whether the other one also matches every document that this one matches.
extension MatchNode {
    /// Follows the server's rules for partial indexes, which answer false when in doubt.
    package func implies(_ other: MatchNode) -> Bool {
        // Each condition may be compared with each of the other filter.
        WorkMeter.spend(1)
        guard !WorkMeter.isExhausted else { return false }
        switch other {
        case .always: return true
        case .all(let nodes): return nodes.allSatisfy(implies)
        case .any(let nodes):
            if nodes.contains(where: implies) { return true }
            if case .any(let own) = self { return own.allSatisfy { $0.implies(other) } }
            return false
        default: break
        }
        switch self {
        case .never: return true
        case .all(let nodes): return nodes.contains { $0.implies(other) }
        case .any(let nodes): return nodes.allSatisfy { $0.implies(other) }
        case .field(let path, let predicate):
            guard case .field(let otherPath, let wanted) = other, path == otherPath else { return false }
            return predicate.implies(wanted, isNested: path.parts.count > 1)
        default: return false
        }
    }
}

extension MatchPredicate {
    fileprivate func implies(_ other: MatchPredicate, isNested: Bool) -> Bool {
        switch other {
        case .exists: return needsValue(isNested: isNested)
        case .collated(let wanted):
            guard case .collated(let own) = self, own.collation == wanted.collation else { return false }
            return own.keyed.implies(wanted.keyed, isNested: isNested)
        case .type(let types):
            if case .type(let own) = self { return own == types }
            return false
        case .equal, .less, .lessOrEqual, .greater, .greaterOrEqual, .isIn:
            if case .isIn(let values, let patterns) = self {
                guard patterns.isEmpty else { return false }
                if values.count < 2 {
                    return values.allSatisfy { MatchPredicate.equal($0).implies(other, isNested: isNested) }
                }
            }
            guard let own = FieldBounds.bounds(of: self, hashed: false),
                let wanted = FieldBounds.bounds(of: other, hashed: false)
            else { return false }
            guard own.isExact && wanted.isExact else { return isNullEquality && other.isNullEquality }
            let common = own.intersection(wanted).intervals
            return common == own.intervals
        default: return false
        }
    }

    private var isNullEquality: Bool {
        if case .equal(.null) = self { true } else { false }
    }

    /// Whether no document without the field matches.
    private func needsValue(isNested: Bool) -> Bool {
        switch self {
        case .equal(let value), .less(let value), .lessOrEqual(let value), .greater(let value),
            .greaterOrEqual(let value):
            value != .null
        case .isIn(let values, _): !values.contains(.null)
        case .keys(let interval): !interval.contains(.null)
        case .collated(let comparison): comparison.given.needsValue(isNested: isNested)
        case .not(let inner):
            // {a: []} matches {"a.b": {$ne: null}} and has no a.b.
            if !isNested, inner.count == 1, case .equal(.null) = inner[0] { true } else { false }
        default: true
        }
    }

    /// Whether a missing field matches, as it does for null.
    var matchesMissing: Bool {
        switch self {
        case .equal(let value), .lessOrEqual(let value), .greaterOrEqual(let value): value == .null
        case .isIn(let values, _): values.contains(.null)
        case .not(let inner):
            if inner.count == 1, case .not(let twice) = inner[0], twice.count == 1 {
                twice[0].matchesMissing
            } else {
                false
            }
        default: false
        }
    }

    /// Whether a sparse index has all matching documents: only those with the field match.
    var isSparseSafe: Bool {
        switch self {
        case .less(.maxKey), .lessOrEqual(.maxKey), .greater(.minKey), .greaterOrEqual(.minKey): false
        case .equal(let value): value != .null
        case .isIn(let values, _): !values.contains(.null)
        case .lessOrEqual(let value), .greaterOrEqual(let value): value != .null
        case .keys(let interval): !interval.contains(.null)
        case .collated(let comparison): comparison.given.isSparseSafe
        case .not: false
        default: true
        }
    }
}

extension MatchNode {
    /// Whether the conditions on a field allow the use of a sparse index.
    package func isSparseSafe(on path: String) -> Bool {
        switch self {
        case .all(let nodes): nodes.contains { $0.isSparseSafe(on: path) }
        case .any(let nodes): nodes.allSatisfy { $0.isSparseSafe(on: path) }
        case .field(let field, let predicate): field.text.hasSameBytes(as: path) && predicate.isSparseSafe
        default: false
        }
    }
}
