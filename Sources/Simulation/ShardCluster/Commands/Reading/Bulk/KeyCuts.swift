import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension MatchNode {
    /// The keys at which the filter's result for generated documents can change. It is nil if they must be tested one by
    /// one.
    ///
    /// `{key: {$gt: 5}, status: "paid"}` has the cuts 5 and 6.
    func keyCuts(of field: String) -> [Int64]? {
        switch self {
        case .always, .never: []
        case .all(let nodes), .any(let nodes), .none(let nodes): allCuts(nodes.map { $0.keyCuts(of: field) })
        case .field(let path, let predicate):
            switch BulkShape.dependence(of: Set(path.parts.prefix(1)), keyedBy: field) {
            case .constant: []
            case .key: predicate.keyCuts
            case .document: nil
            }
        case .expression(let expression):
            BulkShape.dependence(of: expression.fieldsRead, keyedBy: field) == .constant ? [] : nil
        case .schema: nil
        }
    }

    /// The keys at which the filter's result changes, in order and starting from no match; nil as for `keyCuts`.
    ///
    /// Each condition is tested only at its own cuts, so a filter with n conditions takes O(n log n).
    func matchEdges(of field: String, _ constants: ExpressionConstants) -> [Int64]? {
        var edges: [Int64] = []
        func add(_ key: Int64, matches: Bool) { if matches == edges.count.isMultiple(of: 2) { edges.append(key) } }
        switch self {
        case .all(let nodes), .any(let nodes), .none(let nodes):
            var changes: [Int64: Int] = [.min: 0]
            for node in nodes {
                guard let own = node.matchEdges(of: field, constants) else { return nil }
                for (place, key) in own.enumerated() { changes[key, default: 0] += place.isMultiple(of: 2) ? 1 : -1 }
            }
            WorkMeter.spend(sorting: changes.count)
            var holding = 0
            for key in changes.keys.sorted() {
                holding += changes[key, default: 0]
                switch self {
                case .all: add(key, matches: holding == nodes.count)
                case .any: add(key, matches: holding > 0)
                default: add(key, matches: holding == 0)
                }
            }
        default:
            guard let cuts = keyCuts(of: field) else { return nil }
            WorkMeter.spend(cuts.count)
            let matcher = Matcher(root: self, constants: constants)
            for key in Set(cuts + [.min]).sorted() {
                guard let matches = try? matcher.matches([field: .integer(key)]) else { return nil }
                add(key, matches: matches)
            }
        }
        return WorkMeter.isExhausted ? nil : edges
    }
}

extension MatchPredicate {
    fileprivate var keyCuts: [Int64]? {
        switch self {
        case .equal(let value), .less(let value), .lessOrEqual(let value), .greater(let value),
            .greaterOrEqual(let value):
            Self.cuts(around: value)
        case .isIn(let values, _): allCuts(values.map(Self.cuts))
        case .not(let predicates): allCuts(predicates.map(\.keyCuts))
        case .type: [Int64(Int32.min), Int64(Int32.max) + 1]
        case .exists, .pattern, .size, .elementMatches, .elementSatisfies: []
        case .modulo, .bits, .collated, .keys: nil
        }
    }

    private static func cuts(around value: BSONValue) -> [Int64]? {
        guard value.isNumber, value.double?.isInfinite != true else { return [] }
        guard let number = value.double?.rounded(.down), abs(number) < 0x1p53 else { return nil }
        return [Int64(number), Int64(number) + 1]
    }
}

private func allCuts(_ lists: [[Int64]?]) -> [Int64]? { lists.contains(nil) ? nil : lists.flatMap { $0 ?? [] } }
