import DataFiles
import LabViews

/// The points of learners, wherever they come from: a row for each learner, and a column for each lab.
package struct Gradebook: Sendable {
    package struct Lab: Sendable, Hashable {
        package let id: String
        /// A platform's assignment may be named after it.
        package let title: String?
        package let maxPoints: Int

        package init(id: String, title: String? = nil, maxPoints: Int) {
            (self.id, self.title, self.maxPoints) = (id, title, maxPoints)
        }
    }

    package struct Score: Sendable, Hashable {
        package let points: Int
        /// The maximum in the edition of the lab that the learner played.
        package let of: Int

        package init(points: Int, of: Int) {
            (self.points, self.of) = (points, of)
        }

        func scaled(to maximum: Double?) -> Double {
            guard let maximum, of > 0 else { return Double(points) }
            return Points.rounded(Double(points) * maximum / Double(of))
        }
    }

    package struct Row: Sendable {
        /// What tells namesakes apart: a person's id, or a file.
        package let id: String
        package let name: String
        package var rosterKey: String?
        package let uploader: Uploader?
        /// By lab; none for a lab without work.
        package let scores: [String: Score]

        package init(
            id: String, name: String, rosterKey: String? = nil, uploader: Uploader? = nil, scores: [String: Score]
        ) {
            (self.id, self.name, self.rosterKey, self.uploader, self.scores) = (id, name, rosterKey, uploader, scores)
        }

        var person: RosterMatching.Person { .init(name: name, rosterKey: rosterKey, uploader: uploader) }
    }

    package var labs: [Lab]
    package var rows: [Row]

    package init(labs: [Lab], rows: [Row]) {
        (self.labs, self.rows) = (labs, rows)
    }

    /// Names and points only, for scripts.
    package func plainTable(_ choices: ImportChoices = ImportChoices()) -> GradebookTable {
        let cells = zip(distinctNames, rows).map { name, row in [name] + points(of: row, choices).map(Self.cell) }
        return GradebookTable(rows: [header] + cells)
    }

    /// The plain table with a column of totals, and a row of the maxima below the header.
    package func spreadsheet(_ choices: ImportChoices = ImportChoices()) -> GradebookTable {
        let withTotal = { (name: String, points: [Double?]) -> [String] in
            [name] + points.map(Self.cell) + [Points.text(points.reduce(0) { $0 + ($1 ?? 0) })]
        }
        let maxima = withTotal("Points possible", labs.map { choices.maximum(of: $0.id) ?? Double($0.maxPoints) })
        let cells = zip(distinctNames, rows).map { name, row in withTotal(name, points(of: row, choices)) }
        return GradebookTable(rows: [header + ["total"], maxima] + cells)
    }

    /// The learners without any score, and the people on the roster whom no learner matches. Sorted.
    func notStarted(on roster: Roster?) -> [String] {
        let idle = rows.filter(\.scores.isEmpty).map(\.name)
        let absent = roster.map { RosterMatching($0, people: rows.map(\.person)).absent } ?? []
        return (idle + absent.map(\.displayName)).sorted { $0.lowercased() < $1.lowercased() }
    }

    private var header: [String] { ["learner"] + labs.map { CSVText.plain($0.id) } }

    private var distinctNames: [String] {
        let namesakes = Dictionary(grouping: rows) { NameWords.identifier($0.name) }
        return rows.map { row in
            CSVText.plain(namesakes[NameWords.identifier(row.name)]?.count == 1 ? row.name : "\(row.name) (\(row.id))")
        }
    }

    private func points(of row: Row, _ choices: ImportChoices) -> [Double?] {
        labs.map { row.scores[$0.id]?.scaled(to: choices.maximum(of: $0.id)) }
    }

    private static func cell(_ points: Double?) -> String { points.map { Points.text($0) } ?? "" }
}

/// A gradebook as cells, none of which a spreadsheet runs as a formula.
package struct GradebookTable: Sendable {
    package let rows: [[String]]

    package var csv: String { CSVText.text(rows) }

    /// With a byte order mark, without which Excel garbles accents. Canvas and Moodle import it as well.
    package var spreadsheetCSV: String { "\u{FEFF}" + csv }
}
