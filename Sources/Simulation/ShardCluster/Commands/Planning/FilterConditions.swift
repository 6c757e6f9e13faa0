import BSON
import QueryLanguage
import ShardStorage

extension MatchNode {
    /// The conditions that must all hold. Nested `$and` and `$or` are flattened, and the equalities of an `$or` on one
    /// field become an `$in`.
    var conditions: [MatchNode] {
        switch self {
        case .always: return []
        case .all(let nodes): return nodes.flatMap(\.conditions)
        case .any(let nodes):
            let lists = nodes.map(\.conditions)
            if lists.count == 1 { return lists[0] }
            let branches = Self.joiningEqualities(lists.map(Self.allOf).flatMap { $0.branches ?? [$0] })
            return branches.count == 1 ? branches : [.any(branches)]
        default: return [self]
        }
    }

    /// The same, and the conditions on keys that follow from those with `$expr`.
    func conditions(given constants: ExpressionConstants) -> [MatchNode] {
        var all = conditions
        for case .expression(let expression) in all { all += expression.keyCondition(constants)?.conditions ?? [] }
        return all
    }

    static func allOf(_ nodes: [MatchNode]) -> MatchNode { nodes.count == 1 ? nodes[0] : .all(nodes) }

    /// Nil unless this is an `$or`.
    var branches: [MatchNode]? { if case .any(let nodes) = self { nodes } else { nil } }

    /// Nil unless this is a condition on one field.
    var fieldName: String? { if case .field(let path, _) = self { path.text } else { nil } }

    /// The position in the server's order of conditions, which decides between otherwise equal ones.
    var rank: Int {
        switch self {
        case .field(_, .not): 1
        case .field(_, .lessOrEqual), .field(_, .less): 2
        case .field(_, .equal): 3
        case .field(_, .greater), .field(_, .greaterOrEqual): 4
        case .field(_, .elementMatches), .field(_, .elementSatisfies): 0
        case .field: 5
        default: 0
        }
    }

    private static func joiningEqualities(_ branches: [MatchNode]) -> [MatchNode] {
        var values: [FieldPath: [KeyString: BSONValue]] = [:]
        for case .field(let path, .equal(let value)) in branches {
            values[path, default: [:]][KeyString(value)] = value
        }
        return branches.compactMap { branch in
            guard case .field(let path, .equal) = branch else { return branch }
            guard let all = values.removeValue(forKey: path) else { return nil }
            return all.count == 1 ? branch : .field(path, .isIn(all.sorted { $0.key < $1.key }.map(\.value), []))
        }
    }
}

extension StoredIndex {
    /// Whether every document with a key in the bounds meets a condition that the bounds were derived from.
    func decides(_ condition: MatchNode, within bounds: KeyBounds) -> Bool {
        guard case .field = condition else { return false }
        let collation = definition.fields.collation
        let keyed = collation.isSimple ? condition : Matcher(root: condition).keyed(by: collation).root
        guard case .field(let path, let predicate) = keyed,
            let place = definition.shape.fields.firstIndex(where: {
                $0.isOrdered && $0.name.hasSameBytes(as: path.text)
            }),
            let own = bounds.fields[place], keyed.isBoundsOnly(on: [path.text])
        else { return false }
        if arrays[place] == 0 { return true }
        // A negation must hold for all elements, and only one condition on an array gives its bounds.
        if case .not = predicate { return false }
        return !path.hasPosition && own == Matcher(root: keyed).keyBounds(for: [path.text: 1])?.fields[0]
    }
}
