/// Finds the separator of a table, and its header below any title.
struct CSVLayout {
    let separator: UInt8
    let headerLine: Int
    /// The number of sampled rows that fit the header.
    private let score: Int

    fileprivate static let sampleRows = 50
    private static let maxTitleRows = 10

    static func of(_ text: [UInt8], _ options: DataOptions) -> CSVLayout {
        let declared = declaredSeparator(in: text)
        let firstLine = options.header ?? (declared == nil ? 1 : 2)
        let separators =
            (options.separator?.byte ?? declared).map { [$0] } ?? DataOptions.Separator.allCases.map(\.byte)
        let samples: [CSVGrid] = separators.map { sample(of: text, separator: $0, from: firstLine) }
        var best: CSVLayout?
        for (separator, grid) in zip(separators, samples) {
            guard let index = options.header == nil ? headerIndex(in: grid) : grid.rows.indices.first else { continue }
            let header = grid.rows[index]
            guard header.width > 1 else { continue }
            let fitting = grid.rows[index...].count { $0.width > 1 && grid.extent(of: $0) <= header.width }
            // A title and a header without names are more likely one column with decimal commas.
            let isPlausible = index == 0 || grid.valueCount(in: header) < header.cells.count
            if isPlausible, fitting > best?.score ?? 0 {
                best = CSVLayout(separator: separator, headerLine: header.line, score: fitting)
            }
        }
        // In a single column, a separator that never occurs leaves every row whole.
        let whole = zip(separators, samples).max { $0.1.singleCellRows < $1.1.singleCellRows }
        let wholeRows = samples.map(\.singleCellRows).min() ?? 0
        if let best, best.headerLine == samples[0].rows.first?.line || best.score >= min(wholeRows, 2) { return best }
        return CSVLayout(separator: whole?.0 ?? ASCII.comma, headerLine: firstLine, score: 0)
    }

    /// Excel understands a first line such as `sep=;`.
    private static func declaredSeparator(in text: [UInt8]) -> UInt8? {
        text.withUnsafeBufferPointer { bytes in
            var cursor = ByteCursor(bytes)
            _ = cursor.take(ASCII.quote)
            guard cursor.take("sep="), cursor.next != ASCII.lineFeed, (1..<0x80).contains(cursor.next) else {
                return nil
            }
            return cursor.next == ASCII.quote ? nil : cursor.next
        }
    }

    private static func sample(of text: [UInt8], separator: UInt8, from line: Int) -> CSVGrid {
        var table = CSVTable(utf8: text, separator: separator)
        table.skip(toLine: line)
        var grid = CSVGrid()
        while grid.rows.count < sampleRows, (try? table.appendRow(to: &grid)) == true {}
        return grid
    }

    /// The first row that does not look like a title or a note: those have fewer cells than the rows below.
    private static func headerIndex(in grid: CSVGrid) -> Int? {
        grid.rows.indices.prefix(maxTitleRows + 1).first { index in
            let row = grid.rows[index]
            let counts = grid.rows[(index + 1)...].map(\.cells.count).sorted()
            guard let widest = counts.last, row.cells.count < widest else {
                return row.cells.count > 1 || row.width > 1
            }
            if grid.cells[row.cells.lowerBound].column == 1, row.cells.count == widest - 1,
                grid.namesPeriods(inRow: index)
            {
                return true
            }
            // Of two columns, the first may lack its name; a title starts at the left.
            if row.cells.count == 1 {
                return widest == 2 && grid.extent(of: row) == 2 && grid.extent(of: grid.rows[index + 1]) == 2
            }
            if row.cells.count >= counts[counts.count / 2] { return grid.valueCount(in: row) == 0 }
            let isSetApart = grid.rows[index + 1].line > row.line + 1
            return !isSetApart && grid.valueCount(in: row) == 0 && row.cells.count * 2 > widest
        }
    }
}

extension CSVGrid {
    /// The number of cells that are numbers or dates, which names rarely are.
    func valueCount(in row: Row) -> Int { cells[row.cells].count(where: isValue) }

    /// Whether a row is a header such as `town,2023,2024`: its values are years or dates, and those below them are not.
    func namesPeriods(inRow index: Int) -> Bool {
        let values = cells[rows[index].cells].filter(isValue)
        guard values.count < extent(of: rows[index]), values.allSatisfy(isPeriod), index + 1 < rows.count,
            valueCount(in: rows[index + 1]) > 0
        else { return false }
        let columns = Set(values.map(\.column))
        let below = rows[(index + 1)...].prefix(CSVLayout.sampleRows).flatMap { cells[$0.cells] }
            .filter { columns.contains($0.column) && isValue($0) }
        return below.count(where: isPeriod) * 2 < below.count
    }

    private func isValue(_ cell: Cell) -> Bool {
        withBytes(of: cell) { bytes in
            NumberText(bytes, mark: ASCII.point) != nil || NumberText(bytes, mark: ASCII.comma) != nil
                || DateText(bytes) != nil
        }
    }

    private func isPeriod(_ cell: Cell) -> Bool {
        withBytes(of: cell) { DateText($0) != nil || (1_700...2_100).contains(Int($0.text) ?? 0) }
    }

    /// The number of cells up to the last one that is not empty.
    fileprivate func extent(of row: Row) -> Int { Int(cells[row.cells.upperBound - 1].column) + 1 }

    fileprivate var singleCellRows: Int { rows.count { $0.width == 1 } }
}
