import Foundation

/// Reads the rows of a table one by one, as people save them.
///
/// Cells are trimmed, and quoted ones may hold separators and line breaks. Empty rows and the empty cells at the end of
/// a row are dropped.
struct CSVTable {
    static let maxColumns = 2_000
    /// Moodle offers all four.
    static let separators: [UInt8] = Array(",;\t:".utf8)

    enum Failure: Error {
        case openQuote(line: Int)
        case tooManyColumns(line: Int)
    }

    private let bytes: [UInt8]
    private let end: Int
    private let separator: UInt8
    private var position = 0
    private var line = 1

    private static let quote = UInt8(ascii: "\"")
    private static let lineFeed = UInt8(ascii: "\n")
    private static let carriageReturn = UInt8(ascii: "\r")
    private static let space = UInt8(ascii: " ")

    init(utf8: [UInt8], separator: UInt8) {
        (bytes, end, self.separator) = (utf8, utf8.count, separator)
    }

    /// Nil after the last row.
    mutating func nextRow() throws(Failure) -> [String]? {
        var row: [String] = []
        var column = 0
        while position < end {
            let cell = try nextCell()
            if !cell.isEmpty {
                guard column < Self.maxColumns else { throw .tooManyColumns(line: line) }
                while row.count < column { row.append("") }
                row.append(cell)
            }
            column += 1
            guard position < end, advance() != separator else { continue }
            if !row.isEmpty { return row }
            column = 0
        }
        return row.isEmpty ? nil : row
    }

    /// Stops before the separator or line break.
    private mutating func nextCell() throws(Failure) -> String {
        while position < end, bytes[position] == Self.space { position += 1 }
        var cell: [UInt8] = []
        while position < end, bytes[position] == Self.quote {
            try readQuoted(into: &cell)
            if position < end, bytes[position] == Self.quote { cell.append(Self.quote) }
        }
        while position < end {
            let byte = bytes[position]
            if byte == separator || byte == Self.lineFeed || byte == Self.carriageReturn { break }
            cell.append(byte)
            position += 1
        }
        return Self.text(of: cell)
    }

    private mutating func readQuoted(into cell: inout [UInt8]) throws(Failure) {
        let firstLine = line
        position += 1
        while position < end {
            let byte = advance()
            if byte == Self.quote { return }
            cell.append(byte)
        }
        throw .openQuote(line: firstLine)
    }

    /// Consumes a byte, and returns a line feed for any line break.
    private mutating func advance() -> UInt8 {
        let byte = bytes[position]
        position += 1
        guard byte == Self.lineFeed || byte == Self.carriageReturn else { return byte }
        if byte == Self.carriageReturn, position < end, bytes[position] == Self.lineFeed { position += 1 }
        line += 1
        return Self.lineFeed
    }

    private static func text(of cell: [UInt8]) -> String {
        guard !cell.isEmpty else { return "" }
        let (first, last) = (cell[0], cell[cell.count - 1])
        // Some programs write `="007"` to keep a spreadsheet from changing an id.
        if first == UInt8(ascii: "="), cell.count > 3, cell[1] == quote, last == quote {
            return String(decoding: cell[2..<cell.count - 1], as: UTF8.self)
        }
        let text = String(decoding: cell, as: UTF8.self)
        let isTrimmed = first > space && first < 0x80 && last > space && last < 0x80
        return isTrimmed ? text : text.trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
