/// The declaration of a YAML key. The readers check files against it, and `shardlab schema` prints it.
package struct YAMLKey: Sendable {
    package let name: String
    package let kind: ValueKind
    /// One sentence, which editors show next to the key.
    package let summary: String
    /// What to do if the key is missing; nil for an optional key.
    package let remedyIfMissing: String?
    /// A flag that makes a required key optional when it is true.
    package let optionalIf: String?
    /// The keys of `KeySet.exactlyOne` with which this one is allowed; empty for all.
    package let appliesTo: [String]

    package init(
        _ name: String, _ kind: ValueKind, _ summary: String, required remedyIfMissing: String? = nil,
        unless optionalIf: String? = nil, appliesTo: String...
    ) {
        self.name = name
        self.kind = kind
        self.summary = summary
        self.remedyIfMissing = remedyIfMissing
        self.optionalIf = optionalIf
        self.appliesTo = appliesTo
    }
}

/// The keys of one kind of mapping.
package struct KeySet: Sendable {
    /// The mapping's name in messages: "a concept", "the front matter".
    package var what: String
    package let keys: [YAMLKey]
    /// Keys that exclude each other, and of which one is required.
    package let exactlyOne: [String]
    package let atLeastOne: [String]
    /// Two optional keys that exclude each other.
    package var notBoth: [String] = []
    /// Whether a block with these keys may have no content.
    package var mayBeEmpty = false

    package init(_ what: String, _ keys: [YAMLKey], exactlyOne: [String] = [], atLeastOne: [String] = []) {
        self.what = what
        self.keys = keys
        self.exactlyOne = exactlyOne
        self.atLeastOne = atLeastOne
    }

    package subscript(name: String) -> YAMLKey? {
        keys.first { $0.name == name }
    }
}
