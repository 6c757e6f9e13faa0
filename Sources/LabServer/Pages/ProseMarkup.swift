import LabFormat
import LabViews

/// A lab's Markdown as HTML. It produces only the elements that Markdown has.
struct ProseMarkup {
    var names = PartNames()
    /// Replaces the lab's variables in a text.
    let substitute: (String) -> String

    func parts(_ markdown: String) -> [Markup] { ProseBlock.blocks(of: markdown).map(block) }

    static func code(_ text: String) -> Markup { "<pre translate=\"no\"><code>\(Markup.code(text))</code></pre>" }

    private func block(_ block: ProseBlock) -> Markup {
        switch block {
        case .paragraph(let texts): "<p>\(texts.map(inline))</p>"
        case .heading(1, let texts): "<h3>\(texts.map(inline))</h3>"
        case .heading(_, let texts): "<h4>\(texts.map(inline))</h4>"
        case .code(_, let text): Self.code(substitute(text))
        case .quote(let inner): "<blockquote>\(inner.map(self.block))</blockquote>"
        case .alert(let kind, let inner):
            "<blockquote><p><strong>\(kind.rawValue)</strong></p>\(inner.map(self.block))</blockquote>"
        case .details(let summary, _, let inner):
            "<details><summary>\(summary.map(inline))</summary>\(inner.map(self.block))</details>"
        case .footnotes(let notes): "<ol>\(notes.map { item($0.blocks, isTight: true) })</ol>"
        case .rule: "<hr>"
        case .list(nil, let isTight, let items): "<ul>\(items.map { item($0, isTight: isTight) })</ul>"
        case .list(let start?, let isTight, let items):
            "<ol start=\"\(start)\">\(items.map { item($0, isTight: isTight) })</ol>"
        case .table(let table): self.table(table)
        }
    }

    private func item(_ blocks: [ProseBlock], isTight: Bool) -> Markup {
        let parts = blocks.flatMap { block -> [Markup] in
            if isTight, case .paragraph(let texts) = block { return texts.map(inline) }
            return [self.block(block)]
        }
        return "<li>\(parts)</li>"
    }

    /// The wrapper scrolls sideways, and takes the focus so that a keyboard can scroll it.
    private func table(_ table: ProseTable) -> Markup {
        let classes = table.alignments.map { alignment -> Markup in
            switch alignment {
            case .left: ""
            case .center: " class=\"center\""
            case .right: " class=\"number\""
            }
        }
        let header: [Markup] = zip(classes, table.header).map { "<th scope=\"col\"\($0)>\($1.map(inline))</th>" }
        let rows = table.rows.map { row -> Markup in
            let cells: [Markup] = zip(classes, row).map { "<td\($0)>\($1.map(inline))</td>" }
            return "<tr>\(cells)</tr>"
        }
        return """
            <div class="prose-table" tabindex="0" role="group" aria-label="Table">
              <table><thead><tr>\(header)</tr></thead><tbody>\(rows)</tbody></table>
            </div>
            """
    }

    private func inlineCode(_ text: String) -> Markup { names.name(text[...]) ?? "<code>\(text)</code>" }

    private func inline(_ text: ProseText) -> Markup {
        switch text {
        case .text(let literal): names.markup(substitute(literal))
        case .code(let literal): inlineCode(substitute(literal))
        case .softBreak: " "
        case .lineBreak: "<br>"
        case .emphasis(let inner): "<em>\(inner.map(inline))</em>"
        case .strong(let inner): "<strong>\(inner.map(inline))</strong>"
        case .strikethrough(let inner): "<del>\(inner.map(inline))</del>"
        case .keyboard(let inner): "<kbd>\(inner.map(inline))</kbd>"
        case .checkbox(let isChecked): isChecked ? "[x] " : "[ ] "
        case .footnote(let number): "<sup>\(number)</sup>"
        case .link(let inner, let url) where url.hasPrefix("https://") || url.hasPrefix("http://"):
            "<a href=\"\(url)\" rel=\"noreferrer\" target=\"_blank\">\(inner.map(inline))</a>"
        // Pages load nothing from other sites, so an image is replaced by its description.
        case .link(let inner, _), .image(let inner, _, _): "\(inner.map(inline))"
        }
    }
}
