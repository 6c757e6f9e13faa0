package import BSON

/// A key pattern such as `{a: 1, b: "hashed"}`, parsed once.
package final class KeyShape: Sendable {
    package struct Field: Sendable {
        package let name: String
        package let isDescending: Bool
        let isHashed: Bool
        /// Ascending or descending, not hashed.
        package let isOrdered: Bool
        /// Ascending with direction 1, like a shard key's fields that are not hashed.
        let isOne: Bool
    }

    package let pattern: BSONDocument
    package let fields: [Field]
    /// Whether no field is a dotted path.
    let isFlat: Bool

    package init(_ pattern: BSONDocument) {
        self.pattern = pattern
        fields = pattern.map { name, direction in
            Field(
                name: name, isDescending: (direction.double ?? 1) < 0, isHashed: direction.string == "hashed",
                isOrdered: direction.double != nil, isOne: direction.double == 1)
        }
        isFlat = !fields.contains { $0.name.utf8.contains(UInt8(ascii: ".")) }
    }

    /// Whether an index with another pattern begins with this shard key's fields, so that it has the chunks' order.
    package func isPrefix(of other: KeyShape) -> Bool {
        guard fields.count <= other.fields.count else { return false }
        for place in fields.indices {
            let (own, indexed) = (fields[place], other.fields[place])
            guard own.name.hasSameBytes(as: indexed.name), own.isHashed ? indexed.isHashed : indexed.isOne else {
                return false
            }
        }
        return true
    }
}
