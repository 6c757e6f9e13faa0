/// The text of a question, split at its first table, which cannot be part of a label or a list of results.
package struct QuestionText: Sendable, Hashable {
    /// The text above the first table; the whole text if there is no table.
    package let lead: String
    /// The Markdown from the first table on; empty if there is no table.
    package let body: String
    /// The text without its tables.
    package let title: String

    package init(_ ask: String) {
        let tableLines = PipeTable.lineNumbers(in: ask)
        guard let first = tableLines.min() else {
            (lead, body, title) = (ask, "", ask)
            return
        }
        let lines = ask.split(separator: "\n", omittingEmptySubsequences: false)
        lead = lines.prefix(first).joined(separator: "\n").trimmed
        body = lines.dropFirst(first).joined(separator: "\n")
        let rest = lines.indices.filter { !tableLines.contains($0) && !lines[$0].isEmpty }.map { lines[$0] }
        title = rest.isEmpty ? "Question" : rest.joined(separator: " ")
    }
}
