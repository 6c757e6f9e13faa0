import CloudPlatform
import LabFormat
import PlatformCore
import Scenes
import SystemIO

extension ValueKind {
    /// Lint reads every scalar as text, while other YAML parsers give it a type. So a text may be any scalar, as in
    /// `title: 1984`, and a number or flag may be a string, as in `minutes: "10"`.
    var schema: Keywords {
        switch self {
        case .text, .prose, .expression: Self.text(matching: #"\S"#)
        case .pattern(let pattern): Self.text(matching: pattern)
        case .line(let maxLength): Self.text(matching: #"\S"#).adding("maxLength", .count(maxLength))
        // YAML 1.1 reads `no`, the tag of Norwegian, as false.
        case .language:
            Self.scalar("boolean", orString: LanguageTag.pattern).adding("not", .object(["const": .bool(true)]))
        case .count(let range):
            Self.scalar("integer", orString: "^(0|[1-9][0-9]*)$")
                .adding("minimum", .count(range.lowerBound)).adding("maximum", .count(range.upperBound))
        case .integer(let low):
            Self.scalar("integer", orString: "^[-+]?[0-9]+$").adding("minimum", low.map(JSON.count))
        case .number(let low):
            Self.scalar("number", orString: #"^[-+]?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][-+]?[0-9]+)?$"#)
                .adding("minimum", .number(low))
        case .flag: Self.scalar("boolean", orString: "^(true|false)$")
        case .choice(let words):
            ["enum": .array(words.compactMap { Int64($0).map(JSON.count) } + words.map(JSON.string))]
        case .list(let element, let count):
            Self.typed("array").adding("items", .object(element.schema))
                .adding("minItems", .count(count?.lowerBound ?? 1))
                .adding("maxItems", count.map { .count($0.upperBound) })
        case .mapping(let keys): keys.schema
        case .dictionary(let value, let names):
            Self.typed("object").adding("additionalProperties", .object(value.schema))
                .adding("propertyNames", names.map { .object(["pattern": .string($0)]) })
        case .either(let kinds): Self.any(of: kinds.map(\.schema))
        case .registered(.scene): ValueKind.choice(SceneRegistry.all.map { $0.kind }).schema
        case .registered(.metric): Self.metric
        case .registered(.sandbox): KeySet.sandbox.schema
        }
    }

    /// A metric's name, one of its series such as `chunk_counts{shard="north"}`, or a name with a variable in it.
    private static var metric: Keywords {
        let labelled = MetricRegistry.all.filter { $0.label != nil }.map(\.name).joined(separator: "|")
        let other = typed("string").adding("pattern", .string(#"^(\#(labelled))\{.+\}$|^[^{]*\$\{"#))
        return any(of: [ValueKind.choice(MetricRegistry.all.map(\.name)).schema, other])
    }

    private static func text(matching pattern: String) -> Keywords {
        ["type": .strings(["string", "number", "boolean", "null"]), "pattern": .string(pattern)]
    }

    private static func scalar(_ type: String, orString pattern: String) -> Keywords {
        ["type": .strings([type, "string"]), "pattern": .string(pattern)]
    }

    private static func typed(_ type: String) -> Keywords { ["type": .string(type)] }

    private static func any(of schemas: [Keywords]) -> Keywords { ["anyOf": .array(schemas.map(JSON.object))] }
}

extension Keywords {
    func adding(_ keyword: String, _ value: JSON?) -> Keywords {
        var keywords = self
        keywords[keyword] = value
        return keywords
    }
}
