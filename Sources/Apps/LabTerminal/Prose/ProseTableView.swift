import LabFormat
import LabViews

/// Draws a Markdown table within a width. Cells are wrapped between words, never cut.
struct ProseTableView {
    private let surface: Surface
    private let alignments: [ProseTable.Alignment]
    private let header: [String]
    private let rows: [[String]]

    init(_ table: ProseTable, line: ProseLine) {
        surface = line.surface
        alignments = table.alignments
        header = table.header.map { line.text($0, .bold) }
        rows = table.rows.map { row in row.map { line.text($0) } }
    }

    func lines(width: Int) -> [String] {
        guard !surface.isPlain, let widths = columnWidths(fitting: width) else { return records(width: width) }
        let (dash, cross) = surface.glyphs == .unicode ? ("─", "─┼─") : ("-", "-+-")
        let rule = [surface.paint(widths.map { String(repeating: dash, count: $0) }.joined(separator: cross), .dim)]
        let body = rows.map { lines($0, widths) }
        // Once cells wrap, it takes rules to tell the rows apart.
        return lines(header, widths) + rule + body.joined(separator: body.contains { $0.count > 1 } ? rule : [])
    }

    /// Narrows the widest columns until the table fits; nil if that would break a word.
    private func columnWidths(fitting width: Int) -> [Int]? {
        let columns = alignments.indices.map { index in ([header] + rows).map { $0[index] } }
        let minimums = columns.map { $0.flatMap { $0.split(separator: " ") }.map { TextWidth.of($0) }.reduce(1, max) }
        let available = width - 3 * (columns.count - 1)
        guard minimums.reduce(0, +) <= available else { return nil }
        var widths = columns.map { min($0.map { TextWidth.of($0) }.reduce(1, max), available) }
        while widths.reduce(0, +) > available,
            let widest = widths.indices.filter({ widths[$0] > minimums[$0] }).max(by: { widths[$0] < widths[$1] })
        {
            widths[widest] -= 1
        }
        return widths
    }

    private func lines(_ row: [String], _ widths: [Int]) -> [String] {
        let cells = zip(row, widths).map { TextWrapping.wrap($0, width: $1) }
        let separator = " " + surface.paint(surface.glyphs == .unicode ? "│" : "|", .dim) + " "
        return (0..<cells.map(\.count).reduce(1, max)).map { number in
            var line = cells.indices.map { column in
                aligned(number < cells[column].count ? cells[column][number] : "", alignments[column], widths[column])
            }.joined(separator: separator)
            while line.last == " " { line.removeLast() }
            return line
        }
    }

    private func aligned(_ text: String, _ alignment: ProseTable.Alignment, _ width: Int) -> String {
        switch alignment {
        case .left: text.padded(to: width)
        case .right: text.aligned(to: width)
        case .center: text.aligned(to: (width + TextWidth.of(text)) / 2).padded(to: width)
        }
    }

    /// Each row as `header: cell` lines, for screen readers and narrow terminals.
    private func records(width: Int) -> [String] {
        guard !rows.isEmpty else { return TextWrapping.wrap(header.joined(separator: ", "), width: width) }
        let records = rows.map { row in
            zip(header, row).filter { !$1.isEmpty }.flatMap { title, cell in
                TextWrapping.wrap(title.isEmpty ? cell : "\(title): \(cell)", width: width, rest: "  ")
            }
        }
        return Array(records.joined(separator: [""]))
    }
}
