@testable import LabFormat

/// Prose as compact HTML, in which tests can state and compare trees.
enum ProseHTML {
    static func of(_ markdown: String) -> String { html(ProseBlock.blocks(of: markdown)) }

    static func html(_ blocks: [ProseBlock], isTight: Bool = false) -> String {
        blocks.map { html($0, isTight: isTight) }.joined()
    }

    private static func html(_ block: ProseBlock, isTight: Bool) -> String {
        switch block {
        case .paragraph(let texts): return isTight ? html(texts) : "<p>\(html(texts))</p>"
        case .heading(let level, let texts): return "<h\(level)>\(html(texts))</h\(level)>"
        case .code(_, let text): return "<pre><code>\(escaped(text))</code></pre>"
        case .quote(let inner): return "<blockquote>\(html(inner))</blockquote>"
        case .alert(let kind, let inner): return "<\(kind)>\(html(inner))</\(kind)>"
        case .list(let start, let isTight, let items):
            let content = items.map { "<li>\(html($0, isTight: isTight))</li>" }.joined()
            guard let start else { return "<ul>\(content)</ul>" }
            return start == 1 ? "<ol>\(content)</ol>" : "<ol start=\"\(start)\">\(content)</ol>"
        case .table(let table):
            let rows = table.rows.map { row($0, "td", table.alignments) }.joined()
            return "<table>\(row(table.header, "th", table.alignments))\(rows)</table>"
        case .details(let summary, let isOpen, let inner):
            return "<details\(isOpen ? " open" : "")><summary>\(html(summary))</summary>\(html(inner))</details>"
        case .footnotes(let notes):
            return "<notes>" + notes.map { "<li>\(html($0.blocks))</li>" }.joined() + "</notes>"
        case .rule: return "<hr>"
        }
    }

    private static func row(_ cells: [[ProseText]], _ tag: String, _ alignments: [ProseTable.Alignment]) -> String {
        let cells = zip(cells, alignments).map {
            "<\(tag)\($1 == .left ? "" : " align=\"\($1)\"")>\(html($0))</\(tag)>"
        }
        return "<tr>\(cells.joined())</tr>"
    }

    static func html(_ texts: [ProseText]) -> String { texts.map(html).joined() }

    private static func html(_ text: ProseText) -> String {
        switch text {
        case .text(let text): escaped(text)
        case .code(let text): "<code>\(escaped(text))</code>"
        case .softBreak: "\n"
        case .lineBreak: "<br>"
        case .emphasis(let inner): "<em>\(html(inner))</em>"
        case .strong(let inner): "<strong>\(html(inner))</strong>"
        case .strikethrough(let inner): "<del>\(html(inner))</del>"
        case .keyboard(let inner): "<kbd>\(html(inner))</kbd>"
        case .checkbox(let isChecked): isChecked ? "☑" : "☐"
        case .footnote(let number): "<sup>\(number)</sup>"
        case .link(let inner, let destination): "<a href=\"\(escaped(destination))\">\(html(inner))</a>"
        case .image(let inner, let path, let width):
            "<img src=\"\(escaped(path))\" alt=\"\(escaped(inner.plainText))\"\(width.map { " width=\($0)" } ?? "")>"
        }
    }

    private static func escaped(_ text: String) -> String {
        text.unicodeScalars.map { ["&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;"][$0] ?? String($0) }.joined()
    }
}
