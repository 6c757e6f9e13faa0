package import LabEngine
package import LabViews

extension ResultTable {
    package func markup(title: String, hasMarks: Bool = true) -> Markup {
        let hasMarks = hasMarks && rows.contains { $0.mark != nil }
        let head: [Markup] = columns.map { "<th scope=\"col\">\($0.markup)</th>" }
        let body = rows.map { row -> Markup in
            let cells: [Markup] = row.cells.map { "<td>\($0.markup)</td>" }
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
