import BSON
import QueryLanguage
import ShardStorage

/// Checks the specification of a text, geospatial or wildcard index, and completes it as `listIndexes` shows it.
struct SpecialIndexParser {
    let kind: SpecialIndex
    let document: BSONDocument
    let key: BSONDocument

    static let options: [String] = [
        "weights", "default_language", "language_override", "textIndexVersion", "2dsphereIndexVersion", "bits", "min",
        "max", "wildcardProjection",
    ]

    private static let versionOptions = ["textIndexVersion", "2dsphereIndexVersion"]

    private static let languages: [Substring] = """
        none danish da dutch nl english en finnish fi french fr german de hungarian hu italian it norwegian nb \
        portuguese pt romanian ro russian ru spanish es swedish sv turkish tr
        """.split(separator: " ")

    /// - Throws: CannotCreateIndex (67) and others, or CommandNotSupported (115) for a unique index.
    func complete(_ spec: inout IndexSpec) throws(CommandError) {
        let kinds = key.compactMap { SpecialIndex(field: $0.key, direction: $0.value) }
        guard kinds.allSatisfy({ $0 == kind }), !key.contains(where: { $0.value == "hashed" }) else {
            throw .cannotCreateIndex("Can't use more than one index plugin for a single index.")
        }
        guard kinds.count == 1 || kind == .text || kind == .sphere else {
            if kind == .plane { throw .location(16800, "can't have 2 geo fields") }
            throw .cannotCreateIndex("An index can have only one wildcard field")
        }
        try checkOptions()
        if kind == .text || kind == .plane, !spec.collation.isSimple {
            throw .cannotCreateIndex(
                "Index type '\(kind.rawValue)' does not support collation: \(spec.collation.serverText)")
        }
        switch kind {
        case .text:
            spec.key = try textKey()
            spec.specialOptions = try textOptions()
        case .sphere: spec.specialOptions = ["2dsphereIndexVersion": document["2dsphereIndexVersion"] ?? 3]
        case .plane: spec.specialOptions = try planeOptions()
        case .wildcard: spec.specialOptions["wildcardProjection"] = try wildcardProjection(spec)
        }
        guard !spec.unique, !spec.prepareUnique else { throw kind.uniqueIsUnavailable }
    }

    private func checkOptions() throws(CommandError) {
        for name in Self.versionOptions + ["bits", "min", "max"] {
            guard let value = document[name] else { continue }
            guard let number = value.double else {
                throw .typeMismatch(IndexSpecParser.mustBe(name, "a number", value))
            }
            guard !Self.versionOptions.contains(name) || (1.0...3.0).contains(number) else {
                throw .cannotCreateIndex("invalid value for '\(name)': \(value.serverText)")
            }
        }
        for (name, type) in [("language_override", "string"), ("wildcardProjection", "object")] {
            guard let value = document[name], value.typeName != type else { continue }
            throw .typeMismatch("The field '\(name)' must be of type \(type), but got \(value.typeName)")
        }
        if let weights = document["weights"], weights.document == nil, weights != "$**" {
            throw .typeMismatch(IndexSpecParser.mustBe("weights", "an object", weights))
        }
    }

    private func planeOptions() throws(CommandError) -> BSONDocument {
        guard key.first?.value == "2d" else { throw .location(16801, "2d has to be first in index") }
        guard (1.0...32.0).contains(document["bits"]?.double ?? 26) else {
            throw .invalidOptions("bits for hash must be > 0 and <= 32")
        }
        let (low, high) = (document["min"]?.double ?? -180, document["max"]?.double ?? 180)
        guard low < high else { throw .invalidOptions("region for hash must be valid and have positive area") }
        var options = BSONDocument()
        options["bits"] = document["bits"]
        for bound in ["min", "max"] { options[bound] = document[bound]?.double.map(BSONValue.double) }
        return options
    }

    /// `_fts` and `_ftsx` replace the text fields.
    private func textKey() throws(CommandError) -> BSONDocument {
        var result = BSONDocument()
        var previous: BSONValue?
        for (field, direction) in key where field != "_ftsx" {
            if direction != "text" {
                result.append(field, direction)
            } else if previous != "text" {
                guard result["_fts"] == nil else {
                    throw .cannotCreateIndex("'text' fields in index must all be adjacent")
                }
                result.append("_fts", "text")
                result.append("_ftsx", 1)
            }
            previous = direction
        }
        return result
    }

    private func textOptions() throws(CommandError) -> BSONDocument {
        var weights: [String: BSONValue] = [:]
        for (field, direction) in key where direction == "text" && field != "_fts" { weights[field] = 1 }
        for (field, value) in document["weights"]?.document ?? [:] {
            guard let weight = value.double else {
                throw .cannotCreateIndex("weight for text index needs numeric type")
            }
            guard weight >= 1, weight < 100_000 else {
                throw .cannotCreateIndex(
                    "text index weight must be in the exclusive interval (0,100000) but found: \(value.serverText)")
            }
            weights[field] = .int32(Int32(weight))
        }
        guard !weights.isEmpty else {
            throw .cannotCreateIndex("text index option 'weights' must specify fields or the wildcard")
        }
        let language = document["default_language"] ?? "english"
        guard let name = language.string, Self.languages.contains(name.lowercased()[...]) else {
            throw .cannotCreateIndex("default_language is not valid")
        }
        return [
            "weights": .document(BSONDocument(weights.sorted { $0.key < $1.key }.map { ($0.key, $0.value) })),
            "default_language": language, "language_override": document["language_override"] ?? "language",
            "textIndexVersion": document["textIndexVersion"] ?? 3,
        ]
    }

    private func wildcardProjection(_ spec: IndexSpec) throws(CommandError) -> BSONValue? {
        let refused = [
            ("unique", spec.unique), ("sparse", spec.sparse), ("expireAfterSeconds", spec.expireAfterSeconds != nil),
        ]
        for (option, isSet) in refused where isSet {
            throw .cannotCreateIndex("Index type 'wildcard' does not support the '\(option)' option")
        }
        guard let projection = document["wildcardProjection"]?.document else { return nil }
        guard key["$**"] != nil else {
            throw .failedToParse("The field 'wildcardProjection' is only allowed when 'key' is {\"$**\": ±1}")
        }
        guard !projection.isEmpty else {
            throw .failedToParse("The 'wildcardProjection' field can't be an empty object")
        }
        _ = try Projection(find: projection, variables: [])
        return .document(projection)
    }
}

extension SpecialIndex {
    /// These indexes hold no keys, so they cannot enforce uniqueness.
    var uniqueIsUnavailable: CommandError {
        .commandNotSupported("unique \(rawValue) indexes are not available in this cluster")
    }
}
