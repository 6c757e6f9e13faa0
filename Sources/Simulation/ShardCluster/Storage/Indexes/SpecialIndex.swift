import BSON
import QueryLanguage

/// A kind of index that can be created, listed and dropped, but holds no keys and serves no query.
enum SpecialIndex: String, Sendable {
    case text
    case plane = "2d"
    case sphere = "2dsphere"
    case wildcard

    /// The kind that a field of a key pattern asks for; nil for an ordered or hashed field.
    init?(field: String, direction: BSONValue) {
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
