import Classroom
import Foundation

/// The header row of an export, and which of its columns identify people.
///
/// Canvas writes these titles in English. Moodle's depend on the language and the site, so unknown ones are recognised
/// by the cells below them.
struct RosterHeader {
    /// How many rows may stand above the header, or between it and the first person.
    static let maxLeadingRows = 20

    /// The index of the header row.
    let row: Int
    let titles: [String]
    private(set) var names: [Int] = []
    /// The identifier columns, most stable first: Canvas's ID, or else the e-mail address.
    private(set) var identifiers: [Int] = []
    /// Columns such as "Department", which neither identify people nor hold grades.
    private(set) var profile: [Int] = []
    private let meanings: [ColumnTitle?]
    /// Canvas's identity columns, in the order and spelling in which it imports them.
    private let canvasColumns: [Roster.Column]

    var platform: Roster.Platform { canvasColumns.count > 2 ? .canvas : .moodle }
    var hasSection: Bool { canvasColumns.last?.title == "Section" }

    var identityColumns: [Roster.Column] {
        platform == .canvas
            ? canvasColumns : (names + identifiers).sorted().map { Roster.Column(index: $0, title: titles[$0]) }
    }

    /// Nil if none of the first rows of a table is a header.
    static func find(in rows: [[String]]) -> RosterHeader? {
        let firstAddress = rows.firstIndex { $0.contains(where: isEmailAddress) }
        let candidates = rows.indices.prefix(maxLeadingRows)
        var header = candidates.lazy.map { RosterHeader(rows[$0], row: $0) }.first(where: \.namesPeople)
        if header == nil, let firstAddress {
            let width = { (row: Int) in rows[row].count { !$0.isEmpty } }
            header = candidates.prefix(firstAddress).max { width($0) < width($1) }.map {
                RosterHeader(rows[$0], row: $0)
            }
        }
        guard var header else { return nil }
        if header.platform == .moodle { header.recognizeColumns(in: rows[(header.row + 1)...]) }
        return header.namesPeople ? header : nil
    }

    private init(_ titles: [String], row: Int) {
        (self.row, self.titles) = (row, titles)
        let keys = titles.map(ColumnTitle.key)
        meanings = keys.map(ColumnTitle.init)
        let isCanvas = keys.contains("id") && (keys.contains("student") || keys.contains("lastname"))
        canvasColumns = (isCanvas ? ColumnTitle.canvas : []).compactMap { title in
            keys.firstIndex(of: ColumnTitle.key(title)).map { Roster.Column(index: $0, title: title) }
        }
        for (index, meaning) in meanings.enumerated() {
            switch meaning {
            case .givenName, .familyName, .fullName: names.append(index)
            case .identifier: identifiers.append(index)
            case .profile: profile.append(index)
            case nil: break
            }
        }
        if platform == .canvas, let id = keys.firstIndex(of: "id") {
            identifiers = [id] + identifiers.filter { $0 != id }
        }
    }

    private var namesPeople: Bool {
        !names.isEmpty && names.count + identifiers.count > 1 || !identifiers.isEmpty && hasSection
    }

    /// Moodle exports the first and the last name, then fields such as the ID number, then the e-mail address.
    private mutating func recognizeColumns(in rows: ArraySlice<[String]>) {
        let cells = { (column: Int) -> [String] in
            rows.compactMap { column < $0.count && !$0[column].isEmpty ? $0[column] : nil }
        }
        let unknown = titles.indices.filter { meanings[$0] == nil && !titles[$0].isEmpty && !titles[$0].hasSuffix(")") }
        let address = (identifiers + unknown).first { column in
            let values = cells(column)
            return 2 * values.count(where: Self.isEmailAddress) > values.count
        }
        guard let address else { return }
        identifiers = [address] + identifiers.filter { $0 != address }
        let hasDigits = { (column: Int) in cells(column).allSatisfy { $0.contains(where: \.isNumber) } }
        let others = unknown.filter { $0 != address && !cells($0).isEmpty }
        if names.count < 2, !meanings.contains(.fullName) {
            // If the columns were moved, the names are the texts that vary most.
            let rank = { (column: Int) in column < min(address, 2) ? Int.max : Set(cells(column)).count }
            let texts = others.filter { !hasDigits($0) }.sorted { rank($0) > rank($1) }
            names = (names + texts.prefix(2 - names.count)).sorted()
        }
        guard meanings[address] == nil else { return }
        for column in unknown where column < address && !names.contains(column) {
            let values = cells(column)
            let isUnique = !values.isEmpty && Set(values).count == values.count
            if isUnique, hasDigits(column), !values.contains(where: { $0.contains(" ") }) {
                identifiers.append(column)
            } else {
                profile.append(column)
            }
        }
    }

    private static func isEmailAddress(_ cell: String) -> Bool {
        var (signs, hasDomain) = (0, false)
        for byte in cell.utf8 {
            if byte <= UInt8(ascii: " ") || byte == UInt8(ascii: "\"") || Roster.separators.contains(byte) {
                return false
            }
            if byte == UInt8(ascii: "@") { signs += 1 } else if signs > 0 { hasDomain = true }
        }
        return signs == 1 && hasDomain && !cell.hasPrefix("@")
    }

    /// Whether this is Canvas's row of each assignment's maximum: whatever its label, it has numbers but no ID.
    func isPointsPossible(_ cells: [String]) -> Bool {
        guard platform == .canvas, identifiers.allSatisfy({ $0 >= cells.count || cells[$0].isEmpty }) else {
            return false
        }
        if cells.contains(where: { ColumnTitle.key($0).hasPrefix("points possible") }) { return true }
        let hasNoSection = canvasColumns.last.map { $0.index >= cells.count || cells[$0.index].isEmpty } == true
        return hasNoSection && cells.contains { Points.value($0) != nil }
    }

    /// The given name, then the family name, from the filled cells of the name columns.
    func nameParts(_ cells: [String]) -> [String] {
        if cells.count == 1, let comma = cells[0].utf8.firstIndex(of: UInt8(ascii: ",")) {
            let given = cells[0][comma...].dropFirst().drop(while: \.isWhitespace)
            return [String(given), String(cells[0][..<comma])].filter { !$0.isEmpty }
        }
        guard cells.count == 2 else { return cells }
        return meanings[names[0]] == .familyName || meanings[names[1]] == .givenName ? cells.reversed() : cells
    }
}
