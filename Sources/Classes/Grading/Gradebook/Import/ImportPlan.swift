package import Classroom
import DataFiles
import Storage
package import SystemIO
import Wording

/// What importing a gradebook into Canvas or Moodle would do, so that an instructor can review it first.
package struct ImportPlan: Sendable {
    package struct Person: Sendable {
        package let row: Gradebook.Row
        package let match: RosterMatch
    }

    /// An entry of the roster, and the rows that match it. Their best points count.
    package struct Combined: Sendable {
        package let entry: Roster.Entry
        package let rows: [Gradebook.Row]
    }

    package typealias Grade = (column: Roster.Column, grade: String)

    package let roster: Roster
    /// One for each lab.
    package let columns: [ImportColumn]
    /// One for each row of the gradebook.
    package let people: [Person]
    /// The entries that nobody matches.
    package let absent: [Roster.Entry]
    /// By lab, then in the order of the roster.
    package private(set) var conflicts: [GradeConflict] = []
    /// The cells that get a grade from a class.
    package private(set) var written: [ExportedGrade] = []
    /// The entries that have work or have missed some, in roster order. Each gets a row in the import.
    private let graded: [Combined]
    /// By lab, a cell for each of `graded`.
    private var cells: [String: [String]] = [:]

    package init(_ gradebook: Gradebook, roster: Roster, choices: ImportChoices = ImportChoices()) {
        self.roster = roster
        columns = Self.columns(of: gradebook.labs, in: roster, choices)
        let matching = RosterMatching(roster, people: gradebook.rows.map(\.person))
        people = zip(gradebook.rows, matching.matches).map { Person(row: $0, match: $1) }
        absent = matching.absent
        var rows: [Roster.Entry: [Gradebook.Row]] = [:]
        for person in people where !person.row.isEmpty {
            if let entry = person.match.entry { rows[entry, default: []].append(person.row) }
        }
        graded = roster.entries.compactMap { entry in
            entry.identifiers.isEmpty ? nil : rows[entry].map { Combined(entry: entry, rows: $0) }
        }
        for column in columns where column.target != .skipped { fill(column, choices) }
    }

    private static func columns(of labs: [Gradebook.Lab], in roster: Roster, _ choices: ImportChoices) -> [ImportColumn]
    {
        var columns = labs.map { ImportColumn($0, in: roster, choices: choices) }
        var firstLabs: [Roster.Column: String] = [:]
        for (index, column) in columns.enumerated() {
            guard let existing = column.existing else { continue }
            if let other = firstLabs[existing] {
                columns[index].problem = .sameColumn(labs: [other, column.lab.id], existing)
            } else {
                firstLabs[existing] = column.lab.id
            }
        }
        return columns
    }

    /// An empty cell would delete a grade, so without work the exported one is copied. Missed work and a withdrawn
    /// grade replace only what ShardLab has written.
    private mutating func fill(_ column: ImportColumn, _ choices: ImportChoices) {
        let (lab, existing, decimalComma) = (column.lab.id, column.existing, roster.grades.usesDecimalComma)
        var texts: [String] = []
        for person in graded {
            let scaled = { (row: Gradebook.Row) in row.scores[lab]?.scaled(to: column.maximum ?? column.lab.maxPoints) }
            let row = person.rows.max { scaled($0) ?? -.infinity < scaled($1) ?? -.infinity } ?? person.rows[0]
            var new: (points: Double?, text: String)? = scaled(row).map {
                ($0, Points.text($0, decimalComma: decimalComma))
            }
            // Moodle cannot import an excuse.
            if row.scores[lab] == .excused, roster.platform == .canvas { new = (nil, Gradebook.Score.excusedText) }
            let old = existing.flatMap(person.entry.grade)
            let isMissed = new == nil && person.rows.allSatisfy { $0.missed.contains(lab) }
            let isReplaceable: Bool = old.map { choices.isOwn($0, row: row.id, lab: lab) } ?? true
            if isMissed, isReplaceable { new = (0, "0") }
            let withdrawn: String? = new == nil && isReplaceable ? row.withdrawn[lab] : nil
            if withdrawn != nil { new = (nil, "") }
            var isOurs = true
            var isKept = false
            if let old,
                let conflict = GradeConflict(person.entry, row: row.id, lab: lab, old: old, new: new, choices: choices)
            {
                conflicts.append(conflict)
                (isKept, isOurs) = (!conflict.isOverwritten, conflict.kind == .ours)
                texts.append(conflict.isOverwritten ? new?.text ?? "" : old)
            } else {
                texts.append(new?.text ?? old ?? "")
            }
            if let new, !isKept, let id = PersonID(row.id) {
                let replaced: String? = isOurs ? old ?? withdrawn : nil
                written.append(ExportedGrade(person: id, lab: lab, written: new.text, replaced: replaced))
            }
        }
        cells[lab] = texts
    }

    package var problems: [ImportProblem] { columns.compactMap(\.problem) }

    /// The entries for which nobody has work.
    var withoutWork: [Roster.Entry] {
        let worked = Set(people.filter { !$0.row.scores.isEmpty }.compactMap(\.match.entry))
        return roster.entries.filter { !worked.contains($0) }
    }

    /// The entries that several people match.
    package var combined: [Combined] { graded.filter { $0.rows.count > 1 } }

    /// The people whom the platform could not identify, because their entry has a name only. They get no row.
    package var unidentified: [Person] { people.filter { $0.match.entry?.identifiers.isEmpty == true } }

    /// The grades that a new column would delete or lower if it were mapped to an assignment during the import.
    package func gradesAtRisk(in column: ImportColumn) -> [(entry: Roster.Entry, grades: [Grade])] {
        guard column.target == .new else { return [] }
        let used = columns.compactMap(\.existing)
        let assignments = roster.gradeColumns.filter { !used.contains($0) && $0.title.hasSuffix(")") }
        return zip(graded, cells[column.lab.id] ?? []).compactMap { person, cell in
            let points = Points.value(cell) ?? -.infinity
            let grades = assignments.compactMap { assignment -> Grade? in
                guard let grade = person.entry.grade(in: assignment) else { return nil }
                return Points.value(grade) ?? .infinity > points ? (assignment, grade) : nil
            }
            return grades.isEmpty ? nil : (person.entry, grades)
        }
    }

    /// The file to import. Throws the first of `problems`.
    package func table() throws(PlainError) -> GradebookTable {
        if let problem = problems.first { throw PlainError(problem.message) }
        let included = columns.filter { $0.target != .skipped }
        let (identity, exportTime) = (roster.identityColumns, roster.grades.exportTime.map { [$0] } ?? [])
        let titles: [String] = identity.map(\.title) + included.map(\.title) + exportTime.map(\.title)
        var rows = [titles.map(CSVText.plain)]
        if roster.platform == .canvas {
            let padding = [String](repeating: "", count: identity.count - 1)
            rows.append(["    Points Possible"] + padding + included.map(\.possible))
        }
        let points = included.compactMap { cells[$0.lab.id] }
        for (index, person) in graded.enumerated() {
            let copied = { (column: Roster.Column) in CSVText.plain(person.entry.cell(column.index)) }
            let time = exportTime.map { GradeColumns.time(in: person.entry.cell($0.index))?.description ?? copied($0) }
            rows.append(identity.map(copied) + points.map { $0[index] } + time)
        }
        return GradebookTable(rows: rows)
    }
}

/// Why a lab has no column yet. Each front end adds how to resolve it.
package enum ImportProblem: Error, Sendable, Hashable {
    case severalColumns(name: String, [Roster.Column])
    case noSuchColumn(title: String)
    case sameColumn(labs: [String], Roster.Column)
    /// Moodle stops an import at the first value that is not a number.
    case notPoints(Roster.Column)
    case invalidMaximum(Roster.Column, cell: String)
    case skippedByCanvas(Roster.Column, phrase: String)

    package var message: String {
        switch self {
        case .severalColumns(let name, let columns):
            "Several columns match \(name): \(listed(columns.map { "\"\($0.title)\"" }))."
        case .noSuchColumn(let title):
            "The export has no column \"\(title)\" for points."
        case .sameColumn(let labs, let column):
            "\(listed(labs)) would both go to the column \"\(column.title)\"."
        case .notPoints(let column):
            "Moodle cannot import the grades in \"\(column.title)\". Export the gradebook again with the display type Real."
        case .invalidMaximum(let column, let cell):
            "Points Possible for \"\(column.title)\" is not a number: \(cell)."
        case .skippedByCanvas(let column, let phrase):
            "Canvas does not import the column \"\(column.title)\", because its name contains \"\(phrase)\". Rename the assignment, and export the gradebook again."
        }
    }
}
