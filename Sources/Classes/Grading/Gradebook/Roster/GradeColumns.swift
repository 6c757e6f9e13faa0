import Classroom
import Foundation

/// The assignments of an export. Canvas titles them "Lab 1 (4711)", and Moodle "Assignment: Lab 1 (Real)".
struct GradeColumns: Sendable {
    /// The columns that can hold points.
    private(set) var points: [Roster.Column] = []
    /// Moodle's items that were exported only as percentages or letters, which it cannot import.
    private(set) var withoutPoints: [Roster.Column] = []
    /// Moodle's "Last downloaded from this course". With it, the import refuses to overwrite grades that changed since.
    private(set) var exportTime: Roster.Column?
    /// The cells of Canvas's row "Points Possible".
    private var possible: [String] = []

    /// Moodle's display types other than Real, in its most common languages.
    private static let otherFormats = Set(
        [
            "Percentage", "Letter", "Feedback", "Prozent", "Note", "Pourcentage", "Lettre", "Porcentaje", "Letra",
            "Porcentagem", "Percentagem", "Percentuale", "Lettera",
        ].map(ColumnTitle.key))

    init() {}

    init(_ header: RosterHeader, entries: [Roster.Entry], possible: [String]) {
        self.possible = possible
        let personal = Set(header.identityColumns.map(\.index) + header.personalColumns)
        var columns = header.titles.enumerated().filter { !personal.contains($0.offset) && !$0.element.isEmpty }
            .map { Roster.Column(index: $0.offset, title: $0.element) }
        guard header.platform == .moodle else {
            // Canvas's totals have "(read only)" for a maximum.
            points = columns.filter { !maximum(of: $0).hasPrefix("(") }
            return
        }
        exportTime = Self.exportTime(among: columns, entries)
        columns.removeAll { $0 == exportTime }
        classify(columns, entries)
    }

    /// The cell of Canvas's row "Points Possible"; empty if there is none.
    func maximum(of column: Roster.Column) -> String { column.index < possible.count ? possible[column.index] : "" }

    var usesDecimalComma: Bool { possible.contains { Points.value($0) != nil && Points.hasDecimalComma($0) } }

    private static func exportTime(among columns: [Roster.Column], _ entries: [Roster.Entry]) -> Roster.Column? {
        if let known = columns.first(where: { key($0.title) == "last downloaded from this course" }) { return known }
        return columns.last { column in
            guard !column.title.hasSuffix(")") else { return false }
            // All rows have the same time, which distinguishes it from a long ID.
            let times = entries.compactMap { time(in: $0.cell(column.index)) }
            return 2 * times.count { $0 == times[0] } > entries.count
        }
    }

    /// Seconds since 1970, also where a spreadsheet has formatted them as 1,790,582,400 or 1.79E+09.
    static func time(in cell: String) -> Int? {
        let number = Double(cell) ?? Points.value(cell) ?? Points.value(cell.replacing(".", with: "")) ?? 0
        return (1e9..<3e9).contains(number) ? Int(number) : nil
    }

    /// Moodle may export an item as points, percentage, letter and feedback, in this order.
    private mutating func classify(_ columns: [Roster.Column], _ entries: [Roster.Entry]) {
        let percentages = Set(columns.filter { column in entries.contains { $0.cell(column.index).hasSuffix("%") } })
        // An item without grades has no % cells, so its format is recognised by the suffix it shares with the others.
        let otherFormats = Self.otherFormats.union(percentages.compactMap { Self.split($0.title).format })
        var firstTitles: [String: String] = [:]
        for column in columns {
            let (item, format) = Self.split(column.title)
            // Two items with the same name both stay.
            guard firstTitles[item] == nil || firstTitles[item] == column.title else { continue }
            firstTitles[item] = column.title
            if percentages.contains(column) || format.map(otherFormats.contains) == true {
                withoutPoints.append(column)
            } else {
                points.append(column)
            }
        }
    }

    /// The columns that match best: by the whole title, without its parentheses, or by what follows a colon.
    static func matching(_ name: String, in columns: [Roster.Column]) -> [Roster.Column] {
        let wanted = key(name)
        var best: (rank: Int, columns: [Roster.Column]) = (.max, [])
        for column in columns {
            let item = split(column.title).item
            let readings: [Substring?] = [
                key(column.title)[...], item[...], item.split(separator: ":", maxSplits: 1).last,
                item.split(separator: ":").last,
            ]
            guard let rank = readings.firstIndex(where: { $0?.drop(while: \.isWhitespace) == wanted[...] }) else {
                continue
            }
            if rank < best.rank { best = (rank, []) }
            if rank == best.rank { best.columns.append(column) }
        }
        return best.columns
    }

    /// The title before its last parentheses, and what is in them.
    private static func split(_ title: String) -> (item: String, format: String?) {
        let text = key(title)
        guard text.hasSuffix(")"), let open = text.lastIndex(of: "(") else { return (text, nil) }
        return (text[..<open].trimmingCharacters(in: .whitespaces), ColumnTitle.key(String(text[open...])))
    }

    private static func key(_ text: String) -> String {
        text.precomposedStringWithCompatibilityMapping.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            .lowercased()
    }
}

extension Roster.Entry {
    /// Nil where the platform shows that there is no grade.
    func grade(in column: Roster.Column) -> String? {
        let text = cell(column.index)
        return text.isEmpty || text == "-" || text == "N/A" ? nil : text
    }
}
