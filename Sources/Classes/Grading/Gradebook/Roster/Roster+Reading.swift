package import Classroom
import DataFiles
import Foundation
import LabShell
package import SystemIO

extension Roster {
    /// The size limit for a roster that a server stores and reads for its pages.
    package static let maxBytes = 4 << 20
    /// The size limit for a file given on the command line.
    static let maxFileBytes = 32 << 20
    package static let maxEntries = 50_000
    /// Longer cells are truncated. With a wrong separator, a whole line is one cell.
    static let maxCellBytes = 4 << 10

    /// Moodle offers all four.
    static let separators: [UInt8] = Array(",;\t:".utf8)

    package init(_ file: RosterFile) throws(PlainError) {
        try self.init(bytes: file.bytes, name: file.name)
    }

    package init(path: String) throws(PlainError) {
        guard let file = FileHandle(forReadingAtPath: path), FileFacts(path)?.kind != .folder else {
            throw PlainError("Cannot read \(path). Specify a gradebook that was exported as CSV.")
        }
        let data = try? file.read(upToCount: Self.maxFileBytes + 1)
        try self.init(bytes: Array(data ?? Data()), name: path, maxBytes: Self.maxFileBytes)
    }

    /// - Parameter name: The file's name in error messages.
    package init(bytes: [UInt8], name: String, maxBytes: Int = Roster.maxBytes) throws(PlainError) {
        guard bytes.count <= maxBytes else {
            throw PlainError("\(name) is larger than \(maxBytes >> 20) MiB. Export fewer people or assignments.")
        }
        let (header, rows) = try Self.table(in: Self.utf8(of: bytes, name: name), name: name)
        if header.platform == .canvas, !header.hasSection {
            throw PlainError(
                "\(name) has no Section column, which Canvas requires for the import. Export the gradebook again.")
        }
        guard !header.identifiers.isEmpty else {
            throw Self.unsupported(name, titles: header.titles)
                ?? PlainError(
                    "\(name) has names only. Export the gradebook with a column that identifies people, such as their e-mail address."
                )
        }
        let possible = rows.prefix(RosterHeader.maxLeadingRows).firstIndex(where: header.isPointsPossible)
        var people = rows
        let possibleCells = possible.map { people.remove(at: $0) }
        let entries = Self.entries(of: people, header)
        self.init(
            platform: header.platform, entries: entries, identityColumns: header.identityColumns,
            grades: GradeColumns(header, entries: entries, possible: possibleCells ?? []))
        unsupportedFormat = UnsupportedFormat(header, entries: entries, grades: grades)
    }

    private static func unsupported(_ name: String, titles: [String]) -> PlainError? {
        UnsupportedFormat(titles: titles).map {
            PlainError("\(name) is \($0.summary). To use it as a roster, export it with names and e-mail addresses.")
        }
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

    /// The header, and the rows below it.
    private static func table(in utf8: [UInt8], name: String) throws(PlainError) -> (RosterHeader, [[String]]) {
        var firstFailure: CSVTable.Failure?
        var starts: [(table: CSVTable, rows: [[String]])] = []
        for separator in separators {
            var table = CSVTable(utf8: utf8, separator: separator)
            do throws(CSVTable.Failure) {
                let rows = try Self.rows(of: &table, limit: 2 * RosterHeader.maxLeadingRows)
                starts.append((table, rows))
            } catch {
                firstFailure = firstFailure ?? error
            }
        }
        // A wrong separator can also lead to a header, but to one with fewer columns.
        let found = starts.compactMap { start in RosterHeader.find(in: start.rows).map { (start: start, header: $0) } }
        guard let (start, header) = found.max(by: { $0.header.titles.count < $1.header.titles.count }) else {
            throw unsupported(name, titles: starts.flatMap { $0.rows.first ?? [] }) ?? firstFailure?.error(in: name)
                ?? noHeader(in: name, isEmpty: starts.first?.rows.isEmpty == true)
        }
        var rows = Array(start.rows.dropFirst(header.row + 1))
        var table = start.table
        do throws(CSVTable.Failure) {
            rows += try Self.rows(of: &table, limit: maxEntries + 1 - rows.count)
        } catch {
            throw error.error(in: name)
        }
        guard rows.count <= maxEntries else {
            throw PlainError("\(name) has more than \(maxEntries) rows. Export one section or group at a time.")
        }
        return (header, rows)
    }

    private static func rows(of table: inout CSVTable, limit: Int) throws(CSVTable.Failure) -> [[String]] {
        var rows: [[String]] = []
        while rows.count < limit, let cells = try table.nextRow() {
            var row = cells.map { trimmed($0.abridged(maxBytes: maxCellBytes)) }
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

    private static func noHeader(in name: String, isEmpty: Bool) -> PlainError {
        PlainError(
            isEmpty
                ? "\(name) is empty. Export the gradebook again."
                : "\(name) has no header row with names. Use a gradebook export: Canvas has the columns Student, ID and Section; Moodle has First name, Last name and Email address."
        )
    }

    /// Skips rows that repeat the header or an earlier person.
    private static func entries(of rows: [[String]], _ header: RosterHeader) -> [Entry] {
        var entries: [Entry] = []
        var seen: Set<[String]> = []
        var uses: [String: Int] = [:]
        for row in rows where row != header.titles {
            let filled = { (column: Int) -> String? in column < row.count && !row[column].isEmpty ? row[column] : nil }
            let names = header.names.compactMap(filled)
            let identifiers = header.identifiers.compactMap(filled).filter { !CSVText.isFormula($0) }
            guard identifiers.isEmpty ? !names.isEmpty : seen.insert(names + identifiers).inserted else { continue }
            let name = names.joined(separator: " ")
            let key = identifiers.first.map(NameWords.identifier) ?? "name:\(name.lowercased())"
            let use = uses[key, default: 0] + 1
            uses[key] = use
            entries.append(
                Entry(
                    key: use == 1 ? key : "\(key) #\(use)", name: name, identifiers: identifiers,
                    nameParts: header.nameParts(names), cells: row))
        }
        return entries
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
