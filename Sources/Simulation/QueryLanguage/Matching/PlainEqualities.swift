package import BSON

/// A filter such as `{a: 1, b: "x"}`: different top-level fields, each equal to a value that an index stores unchanged.
///
/// Most point reads and writes have such filters. If the key pattern has no dotted fields either, their bounds need no
/// intervals.
package struct PlainEqualities: Sendable {
    private let nodes: [MatchNode]

    /// Finding repeated fields takes quadratic time.
    private static let maxFields = 64

    init?(_ node: MatchNode) {
        if case .all(let nodes) = node { self.nodes = nodes } else { nodes = [node] }
        guard nodes.count <= Self.maxFields else { return nil }
        for (place, node) in nodes.enumerated() {
            guard case .field(let path, .equal(let value)) = node, path.parts.count == 1, Self.isPlain(value),
                !nodes[..<place].contains(where: { Self.name($0) == path.parts[0] })
            else { return nil }
        }
    }

    package subscript(name: String) -> BSONValue? {
        for case .field(let path, .equal(let value)) in nodes where path.parts[0].hasSameBytes(as: name) {
            return value
        }
        return nil
    }

    /// The field and its value, if there is only one.
    package var only: (field: String, value: BSONValue)? {
        guard nodes.count == 1, case .field(let path, .equal(let value)) = nodes[0] else { return nil }
        return (path.parts[0], value)
    }

    private static func name(_ node: MatchNode) -> String? {
        if case .field(let path, _) = node { path.parts[0] } else { nil }
    }

    /// False for arrays, whose elements are indexed, and for null, which also stands for a missing field.
    package static func isPlain(_ value: BSONValue) -> Bool {
        switch value {
        case .int32, .int64, .string, .objectID, .bool, .date: true
        case .double(let number): !number.isNaN
        default: false
        }
    }
}
