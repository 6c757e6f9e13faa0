import LabFormat
import SystemIO

/// The keywords of a JSON Schema.
typealias Keywords = [String: JSON]

extension KeySet {
    var schema: Keywords {
        var properties: Keywords = [:]
        var dependencies: Keywords = [:]
        for key in keys {
            var property = key.kind.schema
            property["description"] = .string(key.summary)
            properties[key.name] = .object(property)
            guard !key.appliesTo.isEmpty else { continue }
            dependencies[key.name] =
                key.appliesTo.count == 1
                ? .strings(key.appliesTo) : .object(["anyOf": .array(key.appliesTo.map(Self.requiring))])
        }
        var schema: Keywords = [
            "type": mayBeEmpty ? .strings(["object", "null"]) : .string("object"),
            "properties": .object(properties),
            "additionalProperties": .bool(false),
        ]
        let required = keys.filter { $0.remedyIfMissing != nil && $0.optionalIf == nil }.map(\.name)
        let conditions = keys.compactMap(Self.condition)
        if !required.isEmpty { schema["required"] = .strings(required) }
        if !dependencies.isEmpty { schema["dependencies"] = .object(dependencies) }
        if !conditions.isEmpty { schema["allOf"] = .array(conditions) }
        if !exactlyOne.isEmpty { schema["oneOf"] = .array(exactlyOne.map(Self.requiring)) }
        if !atLeastOne.isEmpty { schema["anyOf"] = .array(atLeastOne.map(Self.requiring)) }
        if !notBoth.isEmpty { schema["not"] = .object(["type": .string("object"), "required": .strings(notBoth)]) }
        return schema
    }

    private static func requiring(_ key: String) -> JSON { .object(["required": .strings([key])]) }

    /// Requires a key unless its flag is true.
    private static func condition(_ key: YAMLKey) -> JSON? {
        guard let flag = key.optionalIf else { return nil }
        let isTrue: JSON = .object(["enum": .array([.bool(true), .string("true")])])
        let isSet: JSON = .object(["required": .strings([flag]), "properties": .object([flag: isTrue])])
        return .object(["if": isSet, "else": requiring(key.name)])
    }
}

extension JSON {
    static func strings(_ texts: [String]) -> JSON { .array(texts.map(JSON.string)) }

    static func count(_ number: some BinaryInteger) -> JSON { .number(Double(number)) }
}
