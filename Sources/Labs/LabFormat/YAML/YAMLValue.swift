/// A YAML value with its position; every scalar is text, so NO is not false and 1.10 stays 1.10.
struct YAMLValue: Sendable {
    indirect enum Content: Sendable {
        /// `isPlain` if it is unquoted.
        case scalar(String, isPlain: Bool)
        case sequence([YAMLValue])
        case mapping([YAMLEntry])
        /// An anchor, a tag or too deep nesting, which has been reported.
        case refused
    }

    let content: Content
    /// UTF-8 offset in the file.
    let offset: Int

    var isMapping: Bool { if case .mapping = content { true } else { false } }

    var kindName: String {
        switch content {
        case .scalar: "a string"
        case .sequence: "a list"
        case .mapping: "a mapping"
        case .refused: "refused"
        }
    }
}

struct YAMLEntry: Sendable {
    let key: String
    let keyOffset: Int
    let value: YAMLValue
}
