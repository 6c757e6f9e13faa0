import Wording

/// Reads an entry of `### Troubleshooting`: lines that begin with `symptom:`, `cause:` and `remedy:`.
enum TroubleshootingReader {
    private static let keys = ["symptom", "cause", "remedy"]

    static func read(_ item: Prose, findings: Findings) -> TroubleshootingEntry? {
        var values: [String: String] = [:]
        var current: String?
        for (index, line) in item.markdown.split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
            let text = String(line).trimmed
            guard let (key, value) = pair(text) else {
                if let current { values[current, default: ""] += " " + text }
                continue
            }
            if !keys.contains(key) {
                let remedy = didYouMean(key, in: keys) ?? "Valid keys are `symptom`, `cause` and `remedy`"
                findings.report(
                    .unknownKey, atLine: item.line + index, "Unknown key `\(key)` in a troubleshooting entry", remedy)
            } else if values[key] != nil {
                findings.report(
                    .yamlDuplicateKey, atLine: item.line + index, "Duplicate key `\(key)`",
                    "Remove one of them")
            }
            values[key] = value
            current = key
        }
        for key in keys where values[key]?.trimmed.isEmpty ?? true {
            findings.report(
                .missingKey, atLine: item.line, "This troubleshooting entry is missing `\(key)`",
                "Add `\(key): ...` on its own line")
        }
        guard let symptom = values["symptom"], let cause = values["cause"], let remedy = values["remedy"] else {
            return nil
        }
        return TroubleshootingEntry(
            symptom: unquoted(symptom), cause: unquoted(cause), remedy: unquoted(remedy), line: item.line)
    }

    /// Entries look like YAML, so authors put a text with a colon into quotation marks.
    private static func unquoted(_ text: String) -> String {
        let parts = text.trimmed.split(separator: "\"", omittingEmptySubsequences: false)
        return parts.count == 3 && parts[0].isEmpty && parts[2].isEmpty ? String(parts[1]) : text.trimmed
    }

    /// A line's key and value; a key is one lower-case word, directly followed by its colon.
    private static func pair(_ line: String) -> (key: String, value: String)? {
        guard let colon = line.firstIndex(of: ":") else { return nil }
        let key = String(line[..<colon])
        let isNear = keys.contains(key) || nearest(key, in: keys) != nil
        guard !key.isEmpty, key.allSatisfy({ $0.isLetter && $0.isLowercase }), isNear else { return nil }
        return (key, String(line[line.index(after: colon)...]).trimmed)
    }
}
