import ShellSyntax
import Wording

/// Reads typed values from a YAML mapping, and reports missing and unknown keys and wrong types.
struct Fields {
    /// The mapping's name in messages: "a step", "the front matter".
    let what: String
    let findings: Findings
    /// Where a missing key is reported.
    let place: Int
    private let entries: [YAMLEntry]

    /// Reports every key that is not among `keys`.
    init(_ entries: [YAMLEntry], of what: String, keys: [String], at place: Int, findings: Findings) {
        self.what = what
        self.findings = findings
        self.place = place
        self.entries = entries
        for entry in entries where !keys.contains(entry.key) && !findings.isFull {
            let remedy =
                nearest(entry.key, in: keys).map { "Did you mean `\($0)`?" }
                ?? "Valid keys are \(listed(keys.map { "`\($0)`" }))"
            findings.report(
                .unknownKey, at: entry.keyOffset, "Unknown key `\(entry.key)` in \(what)", remedy)
        }
    }

    func entry(_ key: String) -> YAMLEntry? {
        entries.first { $0.key == key }
    }

    /// A required key; its absence is reported.
    func required(_ key: String, _ remedy: String) -> YAMLEntry? {
        if let entry = entry(key) { return entry }
        findings.report(.missingKey, at: place, "\(capitalised(what)) is missing the key `\(key)`", remedy)
        return nil
    }

    /// A text with its position; nil if the key is missing or its value has been reported.
    func text(_ key: String) -> Excerpt? {
        entry(key).flatMap { text($0.value, key: key, named: "`\(key)`") }
    }

    func text(_ key: String, required remedy: String) -> Excerpt? {
        required(key, remedy).flatMap { text($0.value, key: key, named: "`\(key)`") }
    }

    /// The text of a scalar; empty ones, and ones cut off by a comment, are reported.
    func text(_ value: YAMLValue, key: String? = nil, named name: String) -> Excerpt? {
        switch value.content {
        case .refused:
            return nil
        case .sequence, .mapping:
            findings.report(
                .value, at: value.offset, "\(capitalised(name)) must be a string, not \(value.kindName)",
                "Put the value in quotes if it starts with { or [")
            return nil
        case .scalar(let text, let isPlain):
            if text.allSatisfy(\.isWhitespace) {
                findings.report(
                    .emptyText, at: value.offset, "\(capitalised(name)) is empty",
                    "Add a value, or remove the key")
                return nil
            }
            if isPlain {
                reportComment(after: text, at: value.offset, key: key, named: name)
            } else {
                reportEscape(in: text, at: value.offset, named: name)
            }
            return excerpt(text, of: value)
        }
    }

    private func excerpt(_ text: String, of value: YAMLValue) -> Excerpt {
        let isQuoted =
            !findings.source.hasText(text, at: value.offset) && findings.source.hasText(text, at: value.offset + 1)
        let offset = value.offset + (isQuoted ? 1 : 0)
        return Excerpt(text: text, offset: offset, line: findings.source.lineNumber(at: offset))
    }

    /// Between double quotes YAML decodes escapes, so the `\b` of a regular expression becomes a backspace.
    private func reportEscape(in text: String, at offset: Int, named name: String) {
        let source = findings.source
        guard source.hasText("\"", at: offset), !source.hasText(text, at: offset + 1),
            let character = ControlCharacters.firstName(in: text)
        else { return }
        findings.report(
            .escapedControl, at: offset,
            "\(capitalised(name)) contains an escape that YAML turns into the control character \(character)",
            "Use single quotes, or double the backslash")
    }
}
