import DataFiles
import Foundation
import LabShell
package import SystemIO

/// The header and rows of a roster's file, before people are read from them.
package struct RosterTable: Sendable {
    /// Why no people can be read until somebody chooses the columns.
    package enum MissingColumn: Sendable {
        case names, identifier
    }

    /// Moodle offers all four.
    static let separators: [UInt8] = Array(",;\t:".utf8)

    /// The file's name in error messages.
    let name: String
    let header: RosterHeader
    /// The rows below the header, without those that repeat it.
    package let rows: [[String]]

    package var titles: [String] { header.titles }
    /// One for each title.
    package var roles: [ColumnRole?] { header.roles }
    package var csv: String { CSVText.text([titles] + rows) }

    package var missingColumn: MissingColumn? {
        if header.names.isEmpty { return .names }
        return header.identifiers.isEmpty ? .identifier : nil
    }

    private init(name: String, titles: [String], rows: [[String]]) {
        self.name = name
        self.rows = rows.filter { $0 != titles }
        header = RosterHeader(titles, above: self.rows)
    }

    package init(bytes: [UInt8], name: String, maxBytes: Int = Roster.maxBytes) throws(PlainError) {
        guard bytes.count <= maxBytes else {
            throw PlainError("\(name) is larger than \(maxBytes >> 20) MiB. Export fewer people or assignments.")
        }
        let start = try Self.start(of: Self.utf8(of: bytes, name: name), name: name)
        var rows = start.rows
        var rest = start.rest
        do throws(CSVTable.Failure) {
            rows += try Self.rows(of: &rest, limit: Roster.maxEntries + 1 - rows.count)
        } catch {
            throw error.error(in: name)
        }
        guard rows.count <= Roster.maxEntries else {
            throw PlainError(
                "\(name) has more than \(Roster.maxEntries) rows. Export one section or group at a time.")
        }
        self.init(name: name, titles: start.header.titles, rows: rows)
    }

    /// A copy with titles that say what the instructor has chosen, so that its `csv` is always read in that way.
    ///
    /// - Parameter roles: One for each title.
    package func choosing(_ roles: [ColumnRole?]) -> RosterTable {
        guard roles != self.roles else { return self }
        let titles: [String] = roles.enumerated().map { header.title(of: $0.offset, as: $0.element) }
        return RosterTable(name: name, titles: titles, rows: rows)
    }

    /// The beginning of a file, as it is read with one of the separators.
    private struct Start {
        let header: RosterHeader
        let rows: [[String]]
        let rest: CSVTable

        /// A wrong separator can also lead to a header, but to one with fewer columns.
        var rank: (Int, Int) { (header.isRecognized ? 1 : 0, header.titles.count) }
    }

    private static func start(of utf8: [UInt8], name: String) throws(PlainError) -> Start {
        var firstFailure: CSVTable.Failure?
        var starts: [Start] = []
        var isEmpty = false
        for separator in separators {
            var table = CSVTable(utf8: utf8, separator: separator)
            do throws(CSVTable.Failure) {
                let leading = try Self.rows(of: &table, limit: 2 * RosterHeader.maxLeadingRows)
                isEmpty = isEmpty || leading.isEmpty
                guard let position = RosterHeader.position(in: leading) else { continue }
                let rows = Array(leading.dropFirst(position + 1))
                starts.append(Start(header: RosterHeader(leading[position], above: rows), rows: rows, rest: table))
            } catch {
                firstFailure = firstFailure ?? error
            }
        }
        if let best = starts.max(by: { $0.rank < $1.rank }), best.header.isRecognized || firstFailure == nil {
            return best
        }
        if let firstFailure { throw firstFailure.error(in: name) }
        guard !isEmpty else { throw PlainError("\(name) is empty. Export the gradebook again.") }
        throw PlainError("\(name) has no header row. Add one with titles such as Name and Email address.")
    }

    private static func utf8(of bytes: [UInt8], name: String) throws(PlainError) -> [UInt8] {
        do {
            return try TextDecoding.utf8(of: bytes)
        } catch {
            switch error {
            case .workbook: throw PlainError("\(name) is a workbook or an archive. Open it and save it as CSV.")
            case .markup:
                throw PlainError(
                    "\(name) is a web page or XML. Export the gradebook as CSV, or as a plain text file.")
            case .binary: throw PlainError("\(name) is not a text file. Export the gradebook as CSV in UTF-8.")
            case .otherEncoding(let line):
                throw PlainError("\(name): line \(line) is not encoded as UTF-8. \(TextDecoding.remedy).")
            }
        }
    }

    private static func rows(of table: inout CSVTable, limit: Int) throws(CSVTable.Failure) -> [[String]] {
        var rows: [[String]] = []
        while rows.count < limit, let cells = try table.nextRow() {
            var row = cells.map { trimmed($0.abridged(maxBytes: Roster.maxCellBytes)) }
            while row.last?.isEmpty == true { row.removeLast() }
            if !row.isEmpty { rows.append(row) }
        }
        return rows
    }

    /// Also removes the white space inside quotes, and that of other scripts.
    private static func trimmed(_ cell: String) -> String {
        let isVisible = { (byte: UInt8?) -> Bool in byte.map { $0 > 0x20 && $0 < 0x80 } ?? true }
        return isVisible(cell.utf8.first) && isVisible(cell.utf8.last)
            ? cell : cell.trimmingCharacters(in: .whitespacesAndNewlines)
    }
}

extension CSVTable.Failure {
    fileprivate func error(in name: String) -> PlainError {
        switch self {
        case .openQuote(let line):
            PlainError("\(name): the quotation mark on line \(line) is never closed. Export the gradebook again.")
        case .tooManyColumns(let line):
            PlainError(
                "\(name): line \(line) has more than \(CSVTable.maxColumns) columns. Export fewer assignments.")
        }
    }
}
