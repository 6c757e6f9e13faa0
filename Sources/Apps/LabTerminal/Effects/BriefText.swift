import LabShell
import LabViews

/// Renders the brief form of a value at the current width.
struct BriefText {
    let surface: Surface

    func lines(_ brief: Brief) -> [String] {
        switch brief {
        case .text(let text, let hasCut):
            TerminalText.clean(text).split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
                + (hasCut ? [hint] : [])
        case .table(let table): table.fallback.map { lines($0) } ?? lines(table)
        }
    }

    private var hint: String { surface.paint("print(...) shows everything.", .dim) }

    /// Shows the columns that fit. Those with the same value in every row are listed once below the table.
    private func lines(_ table: ListTable) -> [String] {
        let same = table.columns.indices.filter { column in
            column > 0 && table.rows.allSatisfy { $0[column] == table.rows[0][column] }
        }
        var shown: [Int] = []
        var used = 0
        for column in table.columns.indices where !same.contains(column) {
            let width = table.rows.map { TextWidth.of($0[column]) }.reduce(TextWidth.of(table.columns[column]), max) + 2
            guard surface.isPlain || used + width <= surface.width + 2 else { continue }
            shown.append(column)
            used += width
        }
        var text = TextTable(
            shown.map { TextTable.Column(table.columns[$0], isNumeric: table.numeric.contains($0), isWhole: true) })
        for row in table.rows { text.append(shown.map { row[$0] }) }
        let hidden = table.columns.indices.filter { !shown.contains($0) && !same.contains($0) }
        var lines = text.lines(on: surface)
        if table.further > 0 { lines.append("... and \(table.further) more") }
        lines += note("In every row: ", same.map { "\(table.columns[$0]) = \(table.rows[0][$0])" })
        lines += note("Not shown: ", hidden.map { table.columns[$0] })
        return lines + (hidden.isEmpty && table.further == 0 ? [] : [hint])
    }

    private func note(_ head: String, _ parts: [String]) -> [String] {
        guard !parts.isEmpty else { return [] }
        return TextWrapping.wrap(
            TerminalText.cleanLine(head + parts.joined(separator: ", ") + "."), width: surface.width
        ).map { surface.paint($0, .dim) }
    }
}
