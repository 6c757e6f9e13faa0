package import Classroom
import DataFiles
import Foundation
package import SystemIO
import Wording

extension Roster {
    /// The size limit for a roster that a server stores and reads for its pages.
    package static let maxBytes = 4 << 20
    /// The size limit for a file given on the command line.
    static let maxFileBytes = 32 << 20
    package static let maxEntries = 50_000
    /// Longer cells are truncated. With a wrong separator, a whole line is one cell.
    static let maxCellBytes = 4 << 10

    private static let uploadRemedy: String = "Upload it again, and choose the columns."

    /// Words of the rows that reports and spreadsheets add below a list.
    private static let summaryWords: Set<String> = [
        "total", "totals", "subtotal", "count", "average", "possible", "students", "enrolled", "records", "printed",
        "generated", "exported", "summe", "gesamt", "anzahl", "totale", "totaal", "razem", "report", "confidential",
    ]

    private static let pageWords: Set<String> = ["page", "seite", "pagina", "strona", "sida"]

    package init(_ file: RosterFile) throws(PlainError) {
        try self.init(RosterTable(bytes: file.bytes, name: file.name).asStored) { _ in Self.uploadRemedy }
    }

    /// - Parameter name: The file's name in error messages.
    package init(bytes: [UInt8], name: String) throws(PlainError) {
        try self.init(RosterTable(bytes: bytes, name: name)) { _ in Self.uploadRemedy }
    }

    /// - Parameter remedy: Says how to choose a column that was not recognised.
    init(_ table: RosterTable, remedy: (RosterTable.MissingColumn) -> String) throws(PlainError) {
        let header = table.header
        if let missing = table.missingColumn {
            throw PlainError("\(Self.message(for: missing, in: table)) \(remedy(missing))")
        }
        if header.platform == .canvas, !header.hasSection {
            throw PlainError(
                "\(table.name) has no Section column, which Canvas requires for the import. Export the gradebook again."
            )
        }
        var rows = table.rows
        let possible = rows.prefix(RosterHeader.maxLeadingRows).firstIndex(where: header.isPointsPossible)
        let possibleCells = possible.map { rows.remove(at: $0) }
        let (entries, summaries) = Self.entries(of: rows, header)
        self.init(
            platform: header.platform, entries: entries, identityColumns: header.identityColumns,
            grades: GradeColumns(header, entries: entries, possible: possibleCells ?? []))
        unsupportedFormat = UnsupportedFormat(header, entries: entries, grades: grades)
        summaryRows = summaries
    }

    private static func message(for missing: RosterTable.MissingColumn, in table: RosterTable) -> String {
        if let format = UnsupportedFormat(titles: table.titles) {
            return "\(table.name) is \(format.summary). As a roster, it needs names and e-mail addresses."
        }
        let content = missing == .names ? "the names" : "an ID, login or e-mail address"
        return "Cannot tell which column of \(table.name) has \(content). \(table.columnList)"
    }

    /// Skips rows that repeat an earlier person.
    private static func entries(of rows: [[String]], _ header: RosterHeader) -> (people: [Entry], summaries: [String]) {
        var entries: [Entry] = []
        var summaries: [String] = []
        var seen: Set<[String]> = []
        var uses: [String: Int] = [:]
        for row in rows {
            let filled = { (column: Int) -> String? in column < row.count && !row[column].isEmpty ? row[column] : nil }
            let names = header.names.compactMap(filled)
            let identifiers = header.identifiers.compactMap(filled).filter { !CSVText.isFormula($0) }
            let isComplete =
                !names.isEmpty && !identifiers.isEmpty && !(names + identifiers).contains(where: isPageNumber)
            if let summary = summary(in: row, isComplete: isComplete) {
                summaries.append(summary)
                continue
            }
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
        return (entries, summaries)
    }

    /// The text of a row such as "Total enrolled: 120"; nil for a person.
    ///
    /// - Parameter isComplete: Whether the row has both a name and an identifier.
    private static func summary(in row: [String], isComplete: Bool) -> String? {
        // A label and its value may happen to be in the columns of the name and the ID.
        let isShort = row.count { !$0.isEmpty } <= 2
        guard isShort || !isComplete, !row.contains(where: RosterHeader.isEmailAddress) else { return nil }
        let cells = row.filter { !$0.isEmpty }
        guard let label = cells.first else { return nil }
        let hasColon = label.hasSuffix(":") || label.contains(": ")
        let isSummary = isShort && hasColon || !summaryWords.isDisjoint(with: NameWords.plain(label))
        let isFooter = cells.contains(where: isPageNumber) || !isComplete && isDate(label)
        return isSummary || isFooter ? cells.joined(separator: " ") : nil
    }

    /// Such as "Page 2" or "1 of 3". Page is also a name.
    private static func isPageNumber(_ cell: String) -> Bool {
        guard cell.contains(" "), cell.last?.isNumber == true else { return false }
        let words = NameWords.plain(cell)
        if words.count == 3, words[1] == "of", Int(words[0]) != nil { return true }
        return zip(words, words.dropFirst()).contains { pageWords.contains($0) && Int($1) != nil }
    }

    /// Such as "10/01/2027 9:15 AM" or "2027-01-10".
    private static func isDate(_ cell: String) -> Bool {
        let parts = cell.prefix { $0 != " " }.split { "./-".contains($0) }
        return parts.allSatisfy { Int($0) != nil } && parts.count == 3 && parts.count { $0.count <= 2 } >= 2
    }
}

extension RosterTable {
    private static let maxListedTitles = 12

    /// A sentence with the first titles.
    var columnList: String {
        let quoted: [String] = titles.filter { !$0.isEmpty }.map { "\"\($0)\"" }
        let rest: [String] = quoted.count > Self.maxListedTitles ? ["more"] : []
        return "Its columns are \(listed(Array(quoted.prefix(Self.maxListedTitles)) + rest))."
    }
}
