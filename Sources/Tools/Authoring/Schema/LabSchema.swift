import LabFormat
package import SystemIO

/// JSON Schema for front matter and YAML blocks, generated from the declarations of their keys.
///
/// It uses draft 7, which more editors support than the later ones.
package enum LabSchema {
    private typealias Kind = (name: String, title: String, keys: KeySet)

    private static let frontMatter: [Kind] = [
        ("lab", "The front matter of a lab", .lab),
        ("course", "The front matter of a course", .course),
        ("enhancements", "The front matter of an enhancement file", .enhancements),
    ]

    private static let kinds: [Kind] = frontMatter + KeySet.blocks.map { ($0.name, "The \($0.name) block", $0.keys) }

    package static var names: [String] { kinds.map(\.name) }

    /// The schema of one kind; nil for an unknown name.
    package static func schema(of name: String) -> JSON? {
        kinds.first { $0.name == name }.map { document(definition(of: $0)) }
    }

    /// Accepts every kind, and has each one under `definitions`.
    package static var all: JSON {
        let definitions: [(String, JSON)] = kinds.map { ($0.name, .object(definition(of: $0))) }
        return document([
            "title": .string("The YAML of ShardLab's labs, courses and enhancement files"),
            "anyOf": .array(names.map { .object(["$ref": .string("#/definitions/\($0)")]) }),
            "definitions": .object(Dictionary(uniqueKeysWithValues: definitions)),
        ])
    }

    private static func definition(of kind: Kind) -> Keywords {
        kind.keys.schema.adding("title", .string(kind.title))
    }

    private static func document(_ keywords: Keywords) -> JSON {
        .object(keywords.adding("$schema", .string("http://json-schema.org/draft-07/schema#")))
    }
}
