import BSON
import SimKernel

/// Intervals that contain an index key of every document that matches one condition of a filter.
package struct FieldBounds: Sendable, Hashable {
    /// Sorted, with a gap after each.
    package let intervals: [ValueInterval]
    /// Whether the bounds are exact: every document with a value in the intervals and no array in the field matches.
    let isExact: Bool
    /// The `$elemMatch` that contains the condition, counted from 1; 0 for none.
    var scope = 0
    /// How many components of the path belong to that `$elemMatch`.
    var scopeDepth = 0

    var arePoints: Bool { intervals.allSatisfy(\.isPoint) }

    init(_ intervals: [ValueInterval], isExact: Bool) {
        self.intervals = intervals
        self.isExact = isExact
    }

    /// Equality with a value other than an array or null, or with its hash, which is not exact.
    init(point value: BSONValue, isExact: Bool) { self.init([.point(value)], isExact: isExact) }

    func contains(_ value: BSONValue) -> Bool {
        let place = intervals.indices.partitioningIndex { BSONValue.compare(intervals[$0].high, value) >= 0 }
        return place < intervals.count && intervals[place].contains(value)
    }

    /// Intersects halves, because one list after the other would take quadratic time. There must be at least one.
    static func intersection(of all: ArraySlice<FieldBounds>) -> FieldBounds {
        guard all.count > 1 else { return all[all.startIndex] }
        return intersection(of: all.prefix(all.count / 2)).intersection(intersection(of: all.dropFirst(all.count / 2)))
    }

    func intersection(_ other: FieldBounds) -> FieldBounds {
        var common: [ValueInterval] = []
        var (own, others) = (intervals[...], other.intervals[...])
        while let first = own.first, let second = others.first {
            let overlap = first.intersection(second)
            if !overlap.isEmpty { common.append(overlap) }
            let order = BSONValue.compare(first.high, second.high)
            if order <= 0 { own.removeFirst() }
            if order >= 0 { others.removeFirst() }
        }
        WorkMeter.spend((intervals.count + other.intervals.count) / 16)
        var result = FieldBounds(common, isExact: isExact && other.isExact)
        (result.scope, result.scopeDepth) = scope == other.scope ? (scope, scopeDepth) : (0, 0)
        return result
    }

    /// The bounds that follow from each condition of a filter that must hold.
    static func conditions(on field: IndexedField, in node: MatchNode) -> [FieldBounds] {
        var scopes = 0
        return conditions(on: field.path[...], of: field, in: node, &scopes)
    }

    /// `path` is the rest of the indexed field's path below the `$elemMatch` that contains the node.
    private static func conditions(
        on path: ArraySlice<String>, of indexed: IndexedField, in node: MatchNode, _ scopes: inout Int
    ) -> [FieldBounds] {
        switch node {
        case .never: return [FieldBounds([], isExact: true)]
        case .all(let nodes):
            var result: [FieldBounds] = []
            for node in nodes { result += conditions(on: path, of: indexed, in: node, &scopes) }
            return result
        case .any(let nodes):
            var intervals: [ValueInterval] = []
            for node in nodes {
                let found = conditions(on: path, of: indexed, in: node, &scopes)
                guard let first = found.first(where: \.arePoints) ?? found.first else { return [] }
                intervals += first.intervals
            }
            return [FieldBounds(ValueInterval.merged(intervals), isExact: false)]
        case .field(let field, let predicate):
            return conditions(on: path, of: indexed, field, predicate, &scopes)
        default: return []
        }
    }

    private static func conditions(
        on path: ArraySlice<String>, of indexed: IndexedField, _ field: FieldPath, _ predicate: MatchPredicate,
        _ scopes: inout Int
    ) -> [FieldBounds] {
        switch predicate {
        case .elementMatches(let inner):
            scopes += 1
            let own = scopes
            guard path.count > field.parts.count, path.starts(with: field.parts, by: UTF8Order.equal) else { return [] }
            let rest = path.dropFirst(field.parts.count)
            // `$elemMatch` takes an array inside the array as a document with the fields 0, 1 and so on; an index does not.
            guard !rest.contains(where: { FieldPath.arrayIndex($0) != nil }) else { return [] }
            let found = conditions(on: rest, of: indexed, in: inner, &scopes)
            return found.filter { $0.scope == 0 }.map { scoped($0, own, field.parts.count) }
        case .elementSatisfies(let predicates):
            scopes += 1
            guard path.elementsEqual(field.parts, by: UTF8Order.equal) else { return [] }
            let own = scopes
            return predicates.compactMap { bounds(of: $0, hashed: indexed.isHashed) }.map {
                scoped($0, own, field.parts.count)
            }
        default:
            guard path.elementsEqual(field.parts, by: UTF8Order.equal) else { return [] }
            // With {a: [{b: 1}]}, the path a.0 leads to {b: 1}, which the index has, and to the missing field 0 of that
            // document, which matches null.
            if predicate.matchesMissing, field.hasPosition { return [] }
            let hasArrays = indexed.hasArrays(from: path.startIndex)
            return bounds(of: predicate, hashed: indexed.isHashed, hasArrays: hasArrays).map { [$0] } ?? []
        }
    }

    /// Bounds of an array's element are never exact for the document.
    private static func scoped(_ bounds: FieldBounds, _ scope: Int, _ depth: Int) -> FieldBounds {
        var result = FieldBounds(bounds.intervals, isExact: false)
        (result.scope, result.scopeDepth) = (scope, depth)
        return result
    }
}

/// The intervals of single predicates.
extension FieldBounds {
    /// - Parameter hasArrays: Whether an array may occur on the predicate's path.
    static func bounds(of predicate: MatchPredicate, hashed: Bool, hasArrays: Bool = false) -> FieldBounds? {
        switch predicate {
        case .equal(let value): return points([value], hashed: hashed)
        case .isIn(let values, let patterns): return isIn(values, patterns, hashed: hashed)
        case .keys where hasArrays: return nil
        case .keys(let interval) where hashed: return interval.isPoint ? points([interval.low], hashed: true) : nil
        case .keys(let interval): return FieldBounds(interval.isEmpty ? [] : [interval], isExact: true)
        case _ where hashed: return nil
        case .pattern(let pattern): return bounds(of: pattern)
        // Nothing is less or greater than null.
        case .less(.null), .greater(.null): return FieldBounds([], isExact: true)
        case .less(let value): return interval(value) { ($0.low, $0.includesLow, value, false) }
        case .lessOrEqual(let value): return interval(value) { ($0.low, $0.includesLow, value, true) }
        case .greater(let value): return interval(value) { (value, false, $0.high, $0.includesHigh) }
        case .greaterOrEqual(let value): return interval(value) { (value, true, $0.high, $0.includesHigh) }
        case .exists: return FieldBounds([.all], isExact: false)
        case .type(let types): return types.bounds
        case .modulo: return FieldBounds([.numbers], isExact: false)
        case .not(let inner): return inner.count == 1 ? negation(of: inner[0], hasArrays: hasArrays) : nil
        default: return nil
        }
    }

    private static func negation(of predicate: MatchPredicate, hasArrays: Bool) -> FieldBounds? {
        switch predicate {
        case .exists: return FieldBounds([.point(.null)], isExact: false)
        case .not(let inner): return inner.count == 1 ? bounds(of: inner[0], hashed: false, hasArrays: hasArrays) : nil
        // The server does not use an index for the negation of `$mod`, `$type` or a pattern.
        case .pattern, .modulo, .type: return nil
        case .isIn(_, let patterns) where !patterns.isEmpty: return nil
        default: break
        }
        guard let bounds = bounds(of: predicate, hashed: false) else { return nil }
        let isNull = bounds.intervals.contains { $0.contains(.null) }
        // {a: []} does not match {"a.b": null}, but an index on a.b stores null for it, so bounds that exclude null
        // would miss it.
        if isNull, hasArrays { return nil }
        guard bounds.isExact || isNull && bounds.arePoints && !holdsArray(bounds) else { return nil }
        return FieldBounds(ValueInterval.complement(bounds.intervals), isExact: bounds.isExact)
    }

    private static func holdsArray(_ bounds: FieldBounds) -> Bool {
        bounds.intervals.contains { if case .array = $0.low { true } else { false } }
    }

    private static func isIn(_ values: [BSONValue], _ patterns: [Pattern], hashed: Bool) -> FieldBounds? {
        guard !patterns.isEmpty else { return points(values, hashed: hashed) }
        guard !hashed, let points = points(values, hashed: false) else { return nil }
        let all = [points] + patterns.map { bounds(of: $0) }
        return FieldBounds(ValueInterval.merged(all.flatMap(\.intervals)), isExact: all.allSatisfy(\.isExact))
    }

    private static func points(_ values: [BSONValue], hashed: Bool) -> FieldBounds? {
        var intervals: [ValueInterval] = []
        var isExact = !hashed
        for value in values {
            switch value {
            case .array(let elements):
                // An index holds an array's elements, and the array itself only where it is inside another one.
                guard !hashed else { return nil }
                isExact = false
                intervals += [.point(elements.first ?? .undefined), .point(value)]
            case .null, .undefined:
                // Null also stands for a missing field.
                isExact = false
                intervals.append(.point(hashed ? .int64(HashedKey.hash(value)) : value))
            default: intervals.append(.point(hashed ? .int64(HashedKey.hash(value)) : value))
            }
        }
        return FieldBounds(ValueInterval.merged(intervals), isExact: isExact)
    }

    /// The part of the value's type bracket that lies before or after the value.
    private static func interval(
        _ value: BSONValue, _ ends: (TypeBracket) -> (BSONValue, Bool, BSONValue, Bool)
    ) -> FieldBounds? {
        if case .null = value { return points([.null], hashed: false) }
        guard let bracket = TypeBracket(of: value) else { return nil }
        let (low, includesLow, high, includesHigh) = ends(bracket)
        let interval = ValueInterval(low, includesLow, high, includesHigh)
        return FieldBounds(interval.isEmpty ? [] : [interval], isExact: true)
    }
}

/// A field of an index or shard key for which bounds are computed.
struct IndexedField {
    let path: [String]
    let isHashed: Bool
    /// A bit mask of the path's components that are arrays in some document.
    let arrays: UInt32

    /// Whether a document may have an array at a component of the path or after it.
    func hasArrays(from component: Int) -> Bool { arrays >> UInt32(min(component, 31)) != 0 }
}
