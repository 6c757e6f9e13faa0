package import LabEngine
package import LabViews

extension ResultTable {
    package func markup(title: String, hasMarks: Bool = true, newFields: [String] = []) -> Markup {
        let hasMarks = hasMarks && rows.contains { $0.mark != nil }
        let styles = columns.map { newFields.contains($0.text) ? "new-field" : "" }
        let head: [Markup] = zip(columns, styles).map {
            "<th scope=\"col\"\(class: $1)>\($0.markup)\(if: !$1.isEmpty, " (new)")</th>"
        }
        let body = rows.map { row -> Markup in
            let cells: [Markup] = zip(row.cells, styles).map {
                "<td\(class: $1)>\(hasMarks ? $0.markup : Markup.text($0.text))</td>"
            }
            guard hasMarks, let mark = row.mark?.rawValue else { return "<tr>\(cells)</tr>" }
            return "<tr data-mark=\"\(mark)\"><th scope=\"row\"><span>\(mark)</span></th>\(cells)</tr>"
        }
        let table: Markup = """
            <table translate="no"><thead><tr>\(if: hasMarks, "<td></td>")\(head)</tr></thead><tbody>\(body)</tbody></table>
            """
        return """
            <div class="result-table" role="group" aria-label="\(title)" tabindex="0">
            <p><b>\(title)</b> <span class="dim">\(size)</span></p>\(if: !columns.isEmpty, table)
            </div>
            """
    }
}

extension ResultTable.Cell {
    fileprivate var markup: Markup { isWrong ? "<mark>\(text)</mark>" : .text(text) }
}
