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
        package var uploader: Uploader?
        /// By lab; none for a lab without work.
        package let scores: [String: Score]

        var person: RosterMatching.Person {
            .init(name: name, rosterKey: rosterKey, uploader: uploader, identifier: identifier)
        }
    }

    package var labs: [Lab]
    package var rows: [Row]

    /// Names and points only, for scripts.
    package func plainTable(_ choices: ImportChoices = ImportChoices()) -> GradebookTable {
        let lines = zip(distinctNames, rows).map { name, row in [name] + cells(of: row, choices) }
        return GradebookTable(rows: [header] + lines)
    }

    /// The plain table with a column of totals, and a row of the maxima below the header. If anybody is excused
    /// from a lab, a last column has the points that each total is out of.
    package func spreadsheet(_ choices: ImportChoices = ImportChoices()) -> GradebookTable {
        let total = { (points: [Double?]) -> [String] in [Points.text(points.reduce(0) { $0 + ($1 ?? 0) })] }
        let maxima: [Double] = labs.map { choices.maximum(of: $0.id) ?? $0.maxPoints }
        let hasExcused: Bool = rows.contains { row in labs.contains { row.scores[$0.id] == .excused } }
        let lines: [[String]] = zip(distinctNames, rows).map { name, row in
            let own: [String] =
                hasExcused ? total(zip(labs, maxima).map { row.scores[$0.id] == .excused ? nil : $1 }) : []
            return [name] + cells(of: row, choices) + total(points(of: row, choices)) + own
        }
        var head: [[String]] = [
            header + ["total"], ["Points possible"] + maxima.map { Points.text($0) } + total(maxima),
        ]
        if hasExcused { head = [head[0] + ["out of"], head[1] + [""]] }
        return GradebookTable(rows: head + lines)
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
        labs.map { row.scores[$0.id]?.scaled(to: choices.maximum(of: $0.id) ?? $0.maxPoints) }
    }

    private func cells(of row: Row, _ choices: ImportChoices) -> [String] {
        zip(labs, points(of: row, choices)).map { lab, points in
            points.map { Points.text($0) } ?? (row.scores[lab.id] == .excused ? Score.excusedText : "")
        }
    }
}

/// A gradebook as cells, none of which a spreadsheet runs as a formula.
package struct GradebookTable: Sendable {
    package let rows: [[String]]

    package var csv: String { CSVText.text(rows) }

    /// With a byte order mark, without which Excel garbles accents. Canvas and Moodle import it as well.
    package var spreadsheetCSV: String { "\u{FEFF}" + csv }
}
