import BSON
import QueryLanguage
import ShardStorage

/// An index with the bounds in which it finds the documents of a filter, or of a branch of an `$or`.
struct IndexChoice {
    let index: StoredIndex
    /// The index's position in its collection.
    let place: Int
    var bounds: KeyBounds?
    var matcher: Matcher
    /// Whether the bounds decide `matcher`.
    var isDecided: Bool
    /// Whether they decide the conditions beside the `$or`.
    var decidesOuter = true

    var findsOneDocument: Bool {
        index.isUnique && bounds?.fields.count == 1 && bounds?.fields[0]?.intervals.isOnePoint == true
    }

    func scan(isReverse: Bool = false, prefix: [ValueInterval] = []) -> IndexScan {
        IndexScan(index, bounds, matcher, isReverse: isReverse, isDecided: isDecided, prefix: prefix)
    }

    /// The scan that provides a sort order, if there is one. Fields with a single value do not affect the order.
    func scan(sortedBy sort: SortPattern) -> IndexScan? {
        let (fields, intervals) = (index.definition.shape.fields, scan().intervals)
        let fixed = fields.indices.filter { intervals[$0].isOnePoint }
        let ignored = fixed.filter(isSortable).map { fields[$0].name }
        let wanted = sort.fields.filter { !ignored.containsSameBytes(as: $0.path.text) }
        return isReverse(for: wanted, by: fields.indices.filter { !fixed.contains($0) }).map { scan(isReverse: $0) }
    }

    /// One scan for each combination of the leading fields' values, if the fields after them provide a sort order.
    func scans(splitFor sort: SortPattern) -> [IndexScan]? {
        let intervals = scan().intervals
        let leading = intervals.prefix { !$0.isEmpty && $0.arePoints }
        let rest = intervals.indices.dropFirst(leading.count)
        guard !leading.isEmpty, rest.allSatisfy({ index.arrays[$0] == 0 }),
            let isReverse = isReverse(for: sort.fields, by: Array(rest))
        else { return nil }
        guard bounds?.memoryBytes ?? 0 <= BranchScan.maxSplitBytes else { return nil }
        var prefixes: [[ValueInterval]] = [[]]
        for (points, field) in zip(leading, index.definition.shape.fields) {
            guard prefixes.count * points.count <= BranchScan.maxMerged else { return nil }
            let ordered: [ValueInterval] = field.isDescending == isReverse ? points : points.reversed()
            prefixes = ordered.flatMap { point in prefixes.map { $0 + [point] } }
        }
        return prefixes.map { scan(isReverse: isReverse, prefix: $0) }
    }

    /// The direction in which these fields of the index are in the wanted order; nil if there is none.
    private func isReverse(for wanted: [SortPattern.Field], by places: [Int]) -> Bool? {
        guard wanted.count <= places.count else { return nil }
        var isReverse: Bool?
        for (place, sorted) in zip(places, wanted) {
            let field = index.definition.shape.fields[place]
            let isOpposite = field.isDescending != sorted.isDescending
            guard field.name.hasSameBytes(as: sorted.path.text), isSortable(place), isReverse != !isOpposite else {
                return nil
            }
            isReverse = isOpposite
        }
        return isReverse ?? false
    }

    private func isSortable(_ place: Int) -> Bool {
        guard index.definition.shape.fields[place].isOrdered, index.spec.collation == matcher.collation else {
            return false
        }
        guard index.arrays[place] != 0, let bounds else { return true }
        // A sort compares one element of an array, which bounds on that array may exclude.
        let paths = index.fields.paths
        return paths.indices.allSatisfy { bounds.fields[$0] == nil || paths[$0][0] != paths[place][0] }
    }
}

extension [ValueInterval] {
    var arePoints: Bool { allSatisfy { BSONValue.compare($0.low, $0.high) == 0 } }
    var isOnePoint: Bool { count == 1 && arePoints }
}
