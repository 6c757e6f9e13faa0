package import BSON
package import QueryLanguage

/// An index's specification, as createIndexes takes it.
package struct IndexSpec: Sendable, Hashable {
    package let name: String
    /// Fields with 1, -1, "hashed" or the name of a `SpecialIndex`.
    package var key: BSONDocument
    package var unique: Bool
    /// Refuses new duplicates and keeps those that exist, until `collMod` makes the index unique.
    package var prepareUnique = false
    /// Skips documents that have none of the fields.
    package var sparse = false
    /// Whether listIndexes shows `sparse` although it is false.
    package var showsSparse = false
    /// Skips documents that don't match.
    package var partialFilter: BSONDocument?
    /// Documents are deleted this long after the date in the field.
    package var expireAfterSeconds: Int64?
    /// Maintained, but not used by queries.
    package var hidden = false
    /// Has no effect, but listIndexes shows it.
    package var background: Bool?
    /// With a collation, keys contain sort keys instead of strings.
    package var collation = Collation.simple
    /// The options of a `SpecialIndex`.
    package var specialOptions = BSONDocument()

    package var special: SpecialIndex? { SpecialIndex(key: key) }

    /// Names are compared by their bytes, so two encodings of an accented letter differ.
    package func isNamed(_ other: String?) -> Bool { other?.hasSameBytes(as: name) ?? false }

    package init(name: String, key: BSONDocument, unique: Bool = false) {
        self.name = name
        self.key = key
        self.unique = unique
    }

    /// Named after its key: "a_1_b_-1".
    package init(key: BSONDocument, unique: Bool = false) {
        let parts = key.map { field, direction in
            "\(field)_\(direction.int64.map(String.init) ?? direction.string ?? "")"
        }
        self.init(name: parts.joined(separator: "_"), key: key, unique: unique)
    }

    package static let id = IndexSpec(name: "_id_", key: ["_id": 1])

    /// The `_id` index of a collection with a default collation.
    package static func id(_ collation: Collation) -> IndexSpec {
        var spec = id
        spec.collation = collation
        return spec
    }
}

/// A kind of index that can be created, listed and dropped, but holds no keys and serves no query.
package enum SpecialIndex: String, Sendable {
    case text
    case plane = "2d"
    case sphere = "2dsphere"
    case wildcard

    /// The kind that a field of a key pattern asks for; nil for an ordered or hashed field.
    package init?(field: String, direction: BSONValue) {
        if direction.isNumber, FieldPath(field).parts.last == "$**" {
            self = .wildcard
        } else {
            guard let kind = direction.string.flatMap(Self.init(rawValue:)), kind != .wildcard else { return nil }
            self = kind
        }
    }

    init?(key: BSONDocument) {
        guard let kind = key.lazy.compactMap({ Self(field: $0.key, direction: $0.value) }).first else { return nil }
        self = kind
    }
}
