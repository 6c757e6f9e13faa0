import Classroom
import DataFiles

/// The points of learners, wherever they come from: a row for each learner, and a column for each lab.
package struct Gradebook: Sendable {
    package struct Lab: Sendable, Hashable {
        package let id: String
        /// A platform's assignment may be named after it.
        package let title: String?
        package let maxPoints: Double
    }

    package struct Score: Sendable, Hashable {
        /// Nil if the learner is excused.
        package let points: Double?
        /// In a class, the assignment's maximum. Otherwise that of the edition that the learner played.
        package let of: Double

        static let excused = Score(points: nil, of: 0)
        /// Canvas's marker for an excused learner.
        static let excusedText = "EX"

        func scaled(to maximum: Double) -> Double? {
            guard let points, of > 0 else { return points }
            return Points.rounded(points * maximum / of)
        }
    }

    package struct Row: Sendable {
        /// Distinguishes learners with the same name: a person's id, or a file name.
        package let id: String
        package let name: String
        package var rosterKey: String?
        var identifier: String?
        /// See `RosterMatching.Person.joined`.
        var joined: Int64?
        package var uploader: Uploader?
        /// By lab; none for a lab without work.
        package var scores: [String: Score]
        /// The labs without work that an import gives 0 points; see `ClassGrades.missedLabs`.
        var missed: Set<String> = []
        /// By lab, what an earlier file has written where there are no points now. An import clears it.
        var withdrawn: [String: String] = [:]

        var isEmpty: Bool { scores.isEmpty && missed.isEmpty && withdrawn.isEmpty }

        /// Whether an import has something to write in the lab's cell.
        func changes(_ lab: String) -> Bool { scores[lab] != nil || missed.contains(lab) || withdrawn[lab] != nil }

        var person: RosterMatching.Person {
            .init(name: name, rosterKey: rosterKey, uploader: uploader, identifier: identifier, joined: joined)
        }
    }

    /// One column of a download. Its texts are safe for a spreadsheet.
    private struct Column {
        let heading: String
        var maximum = ""
        /// One for each row.
        let cells: [String]
    }

    package var labs: [Lab]
    package var rows: [Row]

    package func total(of row: Row, _ choices: ImportChoices = ImportChoices()) -> Double {
        Points.rounded(labs.reduce(0) { $0 + (points(of: row, in: $1, choices) ?? 0) })
    }

    /// Without the labs that the row's learner is excused from.
    package func maxTotal(for row: Row? = nil, _ choices: ImportChoices = ImportChoices()) -> Double {
        labs.filter { row?.scores[$0.id] != .excused }.reduce(0) { $0 + maximum(of: $1, choices) }
    }

    /// Names and points only, for scripts.
    package func plainTable(_ choices: ImportChoices = ImportChoices()) -> GradebookTable {
        table([nameColumn] + labs.map { column(of: $0, titled: $0.id, choices) }, hasMaxima: false)
    }

    /// The plain table with a column of totals, and a row of the maxima below the header. If anybody is excused
    /// from a lab, a last column has the points that each total is out of.
    ///
    /// - Parameters:
    ///   - hasTitles: Whether the labs' columns have their titles instead of their ids.
    ///   - rosterIDs: One text for each row, for a column after the names.
    package func spreadsheet(
        _ choices: ImportChoices = ImportChoices(), hasTitles: Bool = false, rosterIDs: [String]? = nil
    ) -> GradebookTable {
        var columns = [nameColumn]
        if let rosterIDs { columns.append(Column(heading: "roster IDs", cells: rosterIDs.map(CSVText.plain))) }
        columns += labs.map { column(of: $0, titled: hasTitles ? distinctTitle(of: $0) : $0.id, choices) }
        let totals = rows.map { Points.text(total(of: $0, choices)) }
        columns.append(Column(heading: "total", maximum: Points.text(maxTotal(for: nil, choices)), cells: totals))
        if rows.contains(where: { row in labs.contains { row.scores[$0.id] == .excused } }) {
            columns.append(Column(heading: "out of", cells: rows.map { Points.text(maxTotal(for: $0, choices)) }))
        }
        return table(columns, hasMaxima: true)
    }

    /// The learners without any score, and the people on the roster whom no learner matches. Sorted.
    func notStarted(on roster: Roster?) -> [String] {
        let idle = rows.filter(\.scores.isEmpty).map(\.name)
        let absent = roster.map { RosterMatching($0, people: rows.map(\.person)).absent } ?? []
        return (idle + absent.map(\.displayName)).sorted { $0.lowercased() < $1.lowercased() }
    }

    /// Keeps only the labs in which an import has something to write, so that it touches no other assignment.
    ///
    /// Work is not missed if the learner is not on the roster, or if it may be in an account that is not matched yet.
    ///
    /// - Parameter matches: One for each row.
    mutating func prepareImport(matches: [RosterMatch]) {
        var contested: [Roster.Entry: Set<String>] = [:]
        for (row, match) in zip(rows, matches) {
            for entry in match.candidates { contested[entry, default: []].formUnion(row.scores.keys) }
        }
        for (index, match) in matches.enumerated() {
            rows[index].missed = match.entry.map { rows[index].missed.subtracting(contested[$0] ?? []) } ?? []
            if match.entry == nil { rows[index].withdrawn = [:] }
        }
        labs.removeAll { lab in !rows.contains { $0.changes(lab.id) } }
    }

    private func table(_ columns: [Column], hasMaxima: Bool) -> GradebookTable {
        let head = [columns.map(\.heading)] + (hasMaxima ? [columns.map(\.maximum)] : [])
        return GradebookTable(rows: head + rows.indices.map { row in columns.map { $0.cells[row] } })
    }

    private var nameColumn: Column { Column(heading: "learner", maximum: "Points possible", cells: distinctNames) }

    private func distinctTitle(of lab: Lab) -> String {
        guard let title = lab.title else { return lab.id }
        return labs.count { $0.title == title } == 1 ? title : "\(title) (\(lab.id))"
    }

    private var distinctNames: [String] {
        let namesakes = Dictionary(grouping: rows) { NameWords.identifier($0.name) }
        return rows.map { row in
            CSVText.plain(namesakes[NameWords.identifier(row.name)]?.count == 1 ? row.name : "\(row.name) (\(row.id))")
        }
    }

    private func maximum(of lab: Lab, _ choices: ImportChoices) -> Double {
        choices.maximum(of: lab.id) ?? lab.maxPoints
    }

    private func points(of row: Row, in lab: Lab, _ choices: ImportChoices) -> Double? {
        row.scores[lab.id]?.scaled(to: maximum(of: lab, choices))
    }

    private func column(of lab: Lab, titled title: String, _ choices: ImportChoices) -> Column {
        let cells = rows.map { row -> String in
            guard row.scores[lab.id] != .excused else { return Score.excusedText }
            return points(of: row, in: lab, choices).map { Points.text($0) } ?? ""
        }
        return Column(heading: CSVText.plain(title), maximum: Points.text(maximum(of: lab, choices)), cells: cells)
    }
}

/// A gradebook as cells, none of which a spreadsheet runs as a formula.
package struct GradebookTable: Sendable {
    package let rows: [[String]]

    package var csv: String { CSVText.text(rows) }

    /// With a byte order mark, without which Excel garbles accents. Canvas and Moodle import it as well.
    package var spreadsheetCSV: String { "\u{FEFF}" + csv }
}
