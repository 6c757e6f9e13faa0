package import LabViews

extension Scene {
    /// The scene for a terminal: its caption, headlines and tables.
    package func lines(on surface: Surface) -> [String] {
        var lines = [TerminalText.cleanLine(caption)]
        if let drawing = textDrawing(on: surface) { return lines + [""] + drawing }
        lines += headlines.map { TerminalText.cleanLine($0.text) }
        for table in tables where !table.table.rows.isEmpty {
            lines += ["", TerminalText.cleanLine(table.title)] + table.table.lines(on: surface)
        }
        return lines
    }

    /// The scene's tables as HTML.
    package var tableMarkup: Markup {
        "\(tables.filter { !$0.table.rows.isEmpty }.map { ReportTables.table($0.table, caption: $0.title) })"
    }
}
