package import LabShell
package import LabViews
import Wording

/// Renders a command's output: values are highlighted, fill the width and are folded if they are long, and lists become
/// tables.
package struct OutputMarkup {
    /// The URL of the full output; nil for print, where nothing is folded either.
    private let fullOutputPath: String?

    /// The maximum number of lines shown.
    private let maxLines: Int
    private static let maxPrintedRows = 8
    private let maxCharacters: Int
    /// A value with more than `maxUnfoldedLines` lines is folded after `linesBeforeFold`.
    private static let maxUnfoldedLines = 12
    private static let linesBeforeFold = 7
    /// A single document has a higher limit, because any field may matter, as in the reply to `removeShard`.
    private static let maxUnfoldedDocumentLines = 30

    /// Longer outputs are not laid out again, because only their beginning is shown.
    private static let maxCompactedBytes = 256 << 10
    /// The number of characters in a line.
    private var width = 0

    /// The default width is that of the shell in a window of 1366 pixels.
    package init(fullOutputPath: String, width: Int = 108) {
        (self.fullOutputPath, maxLines, maxCharacters) = (fullOutputPath, 200, 16_000)
        self.width = width
    }

    /// For print: shows only the beginning of an output.
    package init(maxLines: Int) {
        (fullOutputPath, self.maxLines, maxCharacters) = (nil, maxLines, 80 * maxLines)
    }

    package func markup(_ text: String, briefs: [Brief]) -> Markup {
        guard !briefs.isEmpty else { return self.text(text, isCut: false) }
        let parts = briefs.map { brief -> Markup in
            switch brief {
            case .text(let text, let hasCut): self.text(text, isCut: hasCut)
            case .table(let table): self.table(table)
            }
        }
        return "\(parts)"
    }

    private func text(_ output: String, isCut: Bool) -> Markup {
        guard Self.isValue(output) else { return block(output, isCut: isCut) }
        guard fullOutputPath != nil else { return block(Self.joined(output), isCut: isCut) }
        guard output.utf8.count <= Self.maxCompactedBytes, let (values, hasCut) = PrintedValue.read(output) else {
            return block(output, isCut: isCut)
        }
        let (whole, isCut): (String, Bool) = (compacted(values), isCut || hasCut)
        guard let digest = ReplyDigest.of(values) else { return block(whole, isCut: isCut) }
        return """
            \(value(compacted(digest).excerpt(maxLines: maxLines, maxCharacters: maxCharacters)[...]))
            <details><summary>Whole reply</summary>\(block(whole, isCut: isCut, folds: false))</details>
            """
    }

    private func compacted(_ values: [PrintedValue]) -> String {
        values.flatMap { $0.lines(width: width) }.joined(separator: "\n")
    }

    private func block(_ whole: String, isCut: Bool, folds: Bool = true) -> Markup {
        let isLong =
            whole.utf8.count > maxCharacters || whole.utf8.count { $0 == UInt8(ascii: "\n") } >= maxLines
        let text = isLong ? whole.excerpt(maxLines: maxLines, maxCharacters: maxCharacters) : whole
        let link: Markup = isLong || isCut ? "<p>\(fullOutputLink ?? "...")</p>" : ""
        guard Self.isValue(text) else { return "<pre class=\"output\" translate=\"no\">\(text)</pre>\(link)" }
        let breaks = text.utf8.indices.filter { text.utf8[$0] == UInt8(ascii: "\n") }
        let limit: Int = text.hasPrefix("{") ? Self.maxUnfoldedDocumentLines : Self.maxUnfoldedLines
        guard folds, fullOutputPath != nil, breaks.count >= limit else { return "\(value(text[...]))\(link)" }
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

    /// Compacts a value for print: a document's fields go on one line, and each document of a list starts a new line.
    private static func joined(_ text: String) -> String {
        var result = ""
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            let continues = line.first.map(" }]".contains) == true && !line.hasPrefix("  {")
            result += continues ? " " + line.drop { $0 == " " } : (result.isEmpty ? "" : "\n") + line
        }
        return result
    }

    /// Whether a text is a printed value or contains one, as opposed to sentences.
    private static func isValue(_ text: String) -> Bool {
        if ["true", "false", "null"].contains(text) || Double(text) != nil { return true }
        return text.utf8.split(separator: UInt8(ascii: "\n"), maxSplits: 2).contains { line in
            let isCheckbox = line.dropFirst(2).starts(with: "] ".utf8)
            return line.first == UInt8(ascii: "{") || (line.first == UInt8(ascii: "[") && !isCheckbox)
        }
    }

    private func value(_ text: Substring) -> Markup {
        "<pre class=\"value\" translate=\"no\">\(Markup.highlighted(String(text)))</pre>"
    }

    private var fullOutputLink: Markup? { fullOutputPath.map { "<a href=\"\($0)\">Show full output</a>" } }

    private func table(_ table: ListTable) -> Markup {
        let styles = table.columns.indices.map { table.numeric.contains($0) ? "number" : "" }
        let shown = table.rows.prefix(fullOutputPath == nil ? Self.maxPrintedRows : .max)
        let further = table.further + table.rows.count - shown.count
        let head: [Markup] = zip(styles, table.columns).map { "<th scope=\"col\"\(class: $0)>\($1)</th>" }
        let rows = shown.map { row -> Markup in
            let cells: [Markup] = zip(styles, row).map { "<td\(class: $0)>\($1)</td>" }
            return "<tr>\(cells)</tr>"
        }
        return """
            <div class="wide" tabindex="0" role="group" aria-label="Table" translate="no">
              <table><thead><tr>\(head)</tr></thead><tbody>\(rows)</tbody></table>
            </div>
            \(if: further > 0, "<p>... and \(further) more. \(fullOutputLink)</p>")
            """
    }
}

extension String {
    /// The beginning of a long output.
    package func excerpt(maxLines: Int, maxCharacters: Int) -> String {
        abridged(maxBytes: 4 * maxCharacters).prefix(maxCharacters)
            .split(separator: "\n", maxSplits: maxLines, omittingEmptySubsequences: false)
            .prefix(maxLines).joined(separator: "\n")
    }
}
