/// Tables and lists of facts as HTML.
package enum ReportTables {
    package struct Cell {
        let content: Markup
        /// Classes, such as `number`; `broad` takes a line of its own on a narrow page.
        let style: String

        package init(markup: Markup, style: String = "") {
            content = markup
            self.style = style
        }

        package init(_ text: String, style: String = "") {
            self.init(markup: .code(text), style: style)
        }
    }

    /// Tables with more columns are printed as lists.
    private static let maxPrintedColumns = 7

    package static func table(_ table: TextTable, caption: String) -> Markup {
        let rows = table.rows.map { row in
            zip(table.columns, row).map { column, cell in Cell(cell, style: column.isNumeric ? "number" : "") }
        }
        return grid(caption, table.columns, rows, style: table.columns.count > maxPrintedColumns ? "many" : "few")
    }

    /// On a narrow page each row becomes a list of its cells with their columns' titles.
    package static func grid(_ caption: String, _ columns: [TextTable.Column], _ rows: [[Cell]], style: String)
        -> Markup
    {
        let head: [Markup] = columns.map { "<th scope=\"col\"\(class: $0.isNumeric ? "number" : "")>\($0.title)</th>" }
        let body: [Markup] = rows.map { "<tr>\(zip(columns, $0).map(cell))</tr>" }
        return wide(
            """
            <table class="\(style)">
              <caption>\(caption)</caption>
              <thead><tr>\(head)</tr></thead>
              <tbody>\(body)</tbody>
            </table>
            """, named: caption)
    }

    private static func cell(in column: TextTable.Column, _ cell: Cell) -> Markup {
        "<td\(class: cell.style) data-title=\"\(column.title)\">\(cell.content)</td>"
    }

    /// Wide content scrolls on its own, also with the keyboard. A screen reader says the name when it gets the focus.
    package static func wide(_ content: Markup, named name: String) -> Markup {
        """
        <div class="wide" tabindex="0" role="region" aria-label="\(name)">\(content)</div>
        """
    }
}
