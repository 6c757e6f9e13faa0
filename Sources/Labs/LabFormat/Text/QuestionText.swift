/// The text of a question.
package struct QuestionText: Sendable, Hashable {
    /// The question as written.
    package let markdown: String
    /// The text without its tables. Journals store it, so it must not change for an existing lab.
    package let title: String

    package init(_ ask: String) {
        markdown = ask
        let tableLines = PipeTable.lineNumbers(in: ask)
        guard !tableLines.isEmpty else {
            title = ask
            return
        }
        let lines = ask.split(separator: "\n", omittingEmptySubsequences: false)
        let rest = lines.indices.filter { !tableLines.contains($0) && !lines[$0].isEmpty }.map { lines[$0] }
        title = rest.isEmpty ? "Question" : rest.joined(separator: " ")
    }
}
