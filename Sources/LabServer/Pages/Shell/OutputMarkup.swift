import LabMarkup
import LabShell
import LabViews
import Wording

/// What a command printed: values are coloured and, if they are long, folded; lists are tables.
struct OutputMarkup {
    /// Where the whole output can be fetched.
    let fullOutputPath: String

    /// Lines and characters of an output that a page shows.
    private static let maxLines = 200
    private static let maxCharacters = 16_000
    /// A value with more lines than the first number is folded after the second.
    private static let maxUnfoldedLines = 12
    private static let linesBeforeFold = 7

    func markup(_ text: String, briefs: [Brief]) -> Markup {
        guard !briefs.isEmpty else { return self.text(text, isCut: false) }
        let parts = briefs.map { brief -> Markup in
            switch brief {
            case .text(let text, let hasCut): self.text(text, isCut: hasCut)
            case .table(let table): self.table(table)
            }
        }
        return "\(parts)"
    }

    private func text(_ whole: String, isCut: Bool) -> Markup {
        let isLong =
            whole.utf8.count > Self.maxCharacters || whole.utf8.count { $0 == UInt8(ascii: "\n") } >= Self.maxLines
        let text = isLong ? whole.excerpt(maxLines: Self.maxLines, maxCharacters: Self.maxCharacters) : whole
        let link: Markup = isLong || isCut ? "<p>\(fullOutputLink)</p>" : ""
        guard Self.isValue(text) else { return "<pre class=\"output\" translate=\"no\">\(text)</pre>\(link)" }
        let breaks = text.utf8.indices.filter { text.utf8[$0] == UInt8(ascii: "\n") }
        guard breaks.count >= Self.maxUnfoldedLines else { return "\(value(text[...]))\(link)" }
        let fold = breaks[Self.linesBeforeFold - 1]
        return """
            \(value(Substring(text.utf8[..<fold])))
            <details>
              <summary>\(counted(breaks.count + 1 - Self.linesBeforeFold, "more line"))</summary>
              \(value(Substring(text.utf8[fold...].dropFirst())))
              \(link)
            </details>
            """
    }

    /// Whether a text is a printed value or contains one, as opposed to sentences.
    private static func isValue(_ text: String) -> Bool {
        if ["true", "false", "null"].contains(text) || Double(text) != nil { return true }
        return text.utf8.split(separator: UInt8(ascii: "\n"), maxSplits: 2).contains {
            $0.first == UInt8(ascii: "{") || $0.first == UInt8(ascii: "[")
        }
    }

    private func value(_ text: Substring) -> Markup {
        "<pre class=\"value\" translate=\"no\">\(Markup.highlighted(String(text)))</pre>"
    }

    private var fullOutputLink: Markup { "<a href=\"\(fullOutputPath)\">Show full output</a>" }

    private func table(_ table: ListTable) -> Markup {
        let styles = table.columns.indices.map { table.numeric.contains($0) ? "number" : "" }
        let head: [Markup] = zip(styles, table.columns).map { "<th scope=\"col\"\(class: $0)>\($1)</th>" }
        let rows = table.rows.map { row -> Markup in
            let cells: [Markup] = zip(styles, row).map { "<td\(class: $0)>\($1)</td>" }
            return "<tr>\(cells)</tr>"
        }
        return """
            <div class="wide" tabindex="0" role="group" aria-label="Table" translate="no">
              <table><thead><tr>\(head)</tr></thead><tbody>\(rows)</tbody></table>
            </div>
            \(if: table.further > 0, "<p>... and \(table.further) more. \(fullOutputLink)</p>")
            """
    }
}

extension String {
    /// The beginning of a long output.
    func excerpt(maxLines: Int, maxCharacters: Int) -> String {
        prefix(maxCharacters).split(separator: "\n", maxSplits: maxLines, omittingEmptySubsequences: false)
            .prefix(maxLines).joined(separator: "\n")
    }
}
