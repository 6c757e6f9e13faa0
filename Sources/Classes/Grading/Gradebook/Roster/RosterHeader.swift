import Classroom
import Foundation

/// The header row of a roster, and which of its columns identify people.
///
/// Columns are recognised by their titles, never by their position. Only e-mail addresses are also found by their form.
struct RosterHeader: Sendable {
    /// How many rows may stand above the header, or between it and the first person.
    static let maxLeadingRows = 20

    let titles: [String]
    /// One for each title.
    private(set) var roles: [ColumnRole?]
    /// The column of full names, or those of given and family names. Empty if they are unknown or ambiguous.
    private(set) var names: [Int] = []
    /// The identifier columns, most stable first: Canvas's ID, or else the e-mail address.
    private(set) var identifiers: [Int] = []
    /// A column "Name" that may hold only a part of the names, so that `names` is empty.
    private(set) var doubtfulName: Int?
    private let meanings: [ColumnTitle?]
    /// The first rows below the header.
    private let sample: [[String]]
    /// Canvas's identity columns, in the order and spelling in which it imports them. Empty for other files.
    private let canvasColumns: [Roster.Column]

    var platform: Roster.Platform { canvasColumns.isEmpty ? .moodle : .canvas }
    var hasSection: Bool { canvasColumns.last?.title == "Section" }
    /// False for a row that is only the most likely header.
    var isRecognized: Bool { Self.isHeader(meanings) }
    /// The columns with a well-known title, which hold no grades.
    var personalColumns: [Int] { titles.indices.filter { meanings[$0] != nil } }

    var identityColumns: [Roster.Column] {
        platform == .canvas
            ? canvasColumns : (names + identifiers).sorted().map { Roster.Column(index: $0, title: titles[$0]) }
    }

    /// The first row with well-known titles, or else the widest one above the people. Nil if there is neither.
    static func position(in rows: [[String]]) -> Int? {
        let candidates = rows.prefix(maxLeadingRows)
        if let known = candidates.firstIndex(where: { isHeader($0.map(ColumnTitle.init)) }) { return known }
        let widths: [Int] = candidates.prefix { !$0.contains(where: isEmailAddress) }.map { $0.count { !$0.isEmpty } }
        guard let width = widths.max(), width > 1, let widest = widths.firstIndex(of: width) else { return nil }
        return rows[widest].contains { Int($0) != nil } ? nil : widest
    }

    private static func isHeader(_ meanings: [ColumnTitle?]) -> Bool {
        meanings.count { $0 != nil && $0 != .profile } > 1
    }

    init(_ titles: [String], above rows: [[String]]) {
        self.titles = titles
        sample = Array(rows.prefix(Self.maxLeadingRows))
        meanings = titles.map(ColumnTitle.init)
        canvasColumns = Self.canvasColumns(among: titles)
        roles = titles.map { _ in nil }
        var nameRoles = findNames()
        if nameRoles.count == 1, let column = nameRoles.keys.first, mayBePartial(column) {
            doubtfulName = column
            nameRoles = [:]
        }
        names = nameRoles.keys.sorted()
        identifiers = findIdentifiers()
        for (column, role) in nameRoles { roles[column] = role }
        for column in identifiers { roles[column] = .identifier }
    }

    private static func canvasColumns(among titles: [String]) -> [Roster.Column] {
        let keys = titles.map(ColumnTitle.key)
        let columns: [Roster.Column] = ColumnTitle.canvas.compactMap { title in
            keys.firstIndex(of: ColumnTitle.key(title)).map { Roster.Column(index: $0, title: title) }
        }
        let found = Set(columns.map(\.title))
        let hasPeople = found.contains("ID") && !found.isDisjoint(with: ["Student", "LastName"])
        // Many other lists have these titles too.
        return hasPeople && !found.isSubset(of: ["Student", "LastName", "FirstName", "ID"]) ? columns : []
    }

    private func findNames() -> [Int: ColumnRole] {
        let given = columns(titled: .role(.givenName))
        let family = columns(titled: .role(.familyName))
        if given.count == 1, family.count == 1 { return [given[0]: .givenName, family[0]: .familyName] }
        let others = columns(titled: .role(.fullName)) + columns(titled: .name)
        // A column "Student" may also hold their numbers.
        let texts = others.filter { column in mostCells(in: column) { $0.contains(where: \.isLetter) } ?? true }
        guard texts.count == 1 else { return [:] }
        let name = texts[0]
        let parts = given + family
        guard meanings[name] == .name, parts.count == 1, !repeats(parts[0], in: name) else { return [name: .fullName] }
        return given.isEmpty ? [name: .givenName, parts[0]: .familyName] : [parts[0]: .givenName, name: .familyName]
    }

    /// Whether "Name" has mostly single words, and a column with an unknown title could hold the rest of the names.
    private func mayBePartial(_ name: Int) -> Bool {
        // Scripts without capital letters, such as Chinese, write a full name without a space.
        func isOneWord(_ cell: String) -> Bool {
            !cell.contains(" ") && !cell.contains(",") && cell.contains(where: \.isCased)
        }
        guard meanings[name] == .name, mostCells(in: name, satisfy: isOneWord) == true else { return false }
        return columns(titled: nil).contains { column in
            let hasWords = mostCells(in: column) { cell in
                cell.contains(where: \.isLetter) && !cell.contains { $0.isNumber || $0 == "@" }
            }
            return hasWords == true && !repeats(column, in: name)
        }
    }

    private func findIdentifiers() -> [Int] {
        let titled = keyColumnsFirst(columns(titled: .role(.identifier)))
        // An address that most rows share is somebody else's, such as an advisor's.
        let untitled = columns(titled: nil).lazy.filter { column in
            let values = cells(in: column)
            return !titles[column].isEmpty && 2 * Set(values).count > values.count
        }
        let canvasID: Int? = canvasColumns.first { $0.title == "ID" }?.index
        guard let first = canvasID ?? titled.first(where: holdsAddresses) ?? untitled.first(where: holdsAddresses)
        else { return titled }
        return [first] + titled.filter { $0 != first }
    }

    /// A title with which the column is recognised as `role`. With nil, it is not recognised at all.
    func title(of column: Int, as role: ColumnRole?) -> String {
        guard let role else {
            let isHarmless = meanings[column] == .profile || meanings[column] == nil && !holdsAddresses(column)
            return isHarmless ? titles[column] : ""
        }
        if meanings[column] == .role(role) { return titles[column] }
        return role == .identifier && holdsAddresses(column) ? "Email address" : role.title
    }

    private func columns(titled meaning: ColumnTitle?) -> [Int] { titles.indices.filter { meanings[$0] == meaning } }

    private func cells(in column: Int) -> [String] {
        sample.filter { column < $0.count }.map { $0[column] }.filter { !$0.isEmpty }
    }

    /// Nil if the column is empty.
    private func mostCells(in column: Int, satisfy condition: (String) -> Bool) -> Bool? {
        let values = cells(in: column)
        return values.isEmpty ? nil : 2 * values.count(where: condition) > values.count
    }

    private func holdsAddresses(_ column: Int) -> Bool { mostCells(in: column, satisfy: Self.isEmailAddress) ?? false }

    /// Whether most cells of the column `whole` have the words of the column `part`.
    private func repeats(_ part: Int, in whole: Int) -> Bool {
        let rows = sample.filter { max(part, whole) < $0.count }
        let repeating = rows.count { Set(NameWords.plain($0[whole])).isSuperset(of: NameWords.plain($0[part])) }
        return 2 * repeating > rows.count
    }

    static func isEmailAddress(_ cell: String) -> Bool {
        var (signs, hasDomain) = (0, false)
        for byte in cell.utf8 {
            if byte <= UInt8(ascii: " ") || byte == UInt8(ascii: "\"") || RosterTable.separators.contains(byte) {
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
        return cells.count == 2 && roles[names[0]] == .familyName ? cells.reversed() : cells
    }
}
