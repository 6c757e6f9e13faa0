/// Rows of a table with their non-empty cells, whose texts share one buffer.
struct CSVGrid {
    struct Cell {
        let start: Int32
        let end: Int32
        let line: Int32
        let column: Int16
        /// Written as `="007"`, which keeps a spreadsheet from reading it as a number.
        let isText: Bool
    }

    struct Row {
        /// Indices of `cells`.
        let cells: Range<Int>
        let line: Int
        /// The number of cells, with the empty ones.
        let width: Int
    }

    var bytes: [UInt8] = []
    var cells: [Cell] = []
    var rows: [Row] = []
    /// The first quoted cell that spans lines and continues after its closing quote, which suggests a missing quote.
    var strayQuoteLine: Int?

    /// Adds the cell that extends from `start` to the end of `bytes`.
    mutating func addCell(from start: Int, column: Int, line: Int) {
        let end = bytes.count
        let isText =
            bytes[start] == UInt8(ascii: "=") && end - start > 3 && bytes[start + 1] == ASCII.quote
            && bytes[end - 1] == ASCII.quote
        cells.append(
            Cell(
                start: Int32(isText ? start + 2 : start), end: Int32(isText ? end - 1 : end), line: Int32(line),
                column: Int16(column), isText: isText))
    }

    func withBytes<Result>(of cell: Cell, _ body: (ValueBytes) -> Result) -> Result {
        bytes.withUnsafeBufferPointer { body(ValueBytes(rebasing: $0[Int(cell.start)..<Int(cell.end)])) }
    }

    /// The texts of a row, up to the last cell that is not empty.
    func texts(of row: Row) -> [String] {
        var texts: [String] = []
        for cell in cells[row.cells] {
            while texts.count < cell.column { texts.append("") }
            texts.append(withBytes(of: cell, \.text))
        }
        return texts
    }

    func areEqual(_ row: Row, _ other: Row) -> Bool {
        row.cells.count == other.cells.count
            && zip(row.cells, other.cells).allSatisfy { first, second in
                withBytes(of: cells[first]) { bytes in withBytes(of: cells[second]) { $0.elementsEqual(bytes) } }
            }
    }
}
