import LabViews

/// A gradebook in the form that Canvas or Moodle imports: a row for each person on the class list who has submitted.
struct PlatformImport {
    private let gradebook: Gradebook
    private let list: ClassList
    private let columns: [LabColumn]
    /// In the order of the class list.
    private let matched: [(person: ClassList.Person, row: Gradebook.Row)]
    private let matchingRemarks: [String]

    /// How many of a person's other grades a warning shows.
    private static let maxListedGrades = 4

    init(_ gradebook: Gradebook, _ list: ClassList) throws(GradingError) {
        (self.gradebook, self.list) = (gradebook, list)
        var columns: [LabColumn] = []
        for lab in gradebook.labs {
            let column = try LabColumn(lab, in: list, options: gradebook.options)
            if let other = columns.first(where: { $0.exported != nil && $0.exported == column.exported }) {
                throw GradingError(
                    "\(other.lab.id) and \(lab.id) would both go to the column \"\(column.title)\". Choose another with --column."
                )
            }
            columns.append(column)
        }
        self.columns = columns
        let (rows, remarks) = Self.match(gradebook.rows, to: list.people)
        matched = rows.sorted { $0.key < $1.key }.map { (list.people[$0], $1) }
        matchingRemarks = remarks
    }

    /// The rows by the index of their person, and remarks on everyone else.
    private static func match(
        _ rows: [Gradebook.Row], to people: [ClassList.Person]
    ) -> (rows: [Int: Gradebook.Row], remarks: [String]) {
        let matching = LearnerMatching(people)
        var matched: [Int: Gradebook.Row] = [:]
        var (missing, ambiguous, unidentified) = ([String](), [String](), [String]())
        for row in rows {
            switch matching.match(row.learner) {
            case .none: missing.append(row.label)
            case .several: ambiguous.append(row.label)
            case .one(let person) where people[person].identifiers.isEmpty: unidentified.append(row.label)
            case .one(let person):
                matched[person, default: Gradebook.Row(learner: row.learner, results: [])].results += row.results
            }
        }
        let absent = people.indices.filter { matched[$0] == nil }.map { people[$0].name }
        return (
            matched,
            remark("Skipped, not on the class list", missing)
                + remark("Skipped, several people on the class list have this name", ambiguous)
                + remark("Skipped, the class list has no ID, login or e-mail address for them", unidentified)
                + remark("On the class list, but without an accepted submission", absent)
        )
    }

    var table: GradebookTable {
        let exportTime = { (row: [String]) in list.exportTimeColumn.map { [CSVText.plain(row[$0])] } ?? [] }
        var rows = [list.header.map(CSVText.plain) + columns.map(\.title) + exportTime(list.titles)]
        if list.platform == .canvas {
            let cells = ["    Points Possible"] + Array(repeating: "", count: list.header.count - 1)
            rows.append(cells + columns.map(\.possible))
        }
        for (person, row) in matched {
            rows.append(
                person.cells.map(CSVText.plain) + columns.map { $0.cell(person, row).text } + exportTime(person.row))
        }
        let remarks = columns.flatMap { [$0.remark] + changes(in: $0) + gradesAtRisk(in: $0) }
        return GradebookTable(rows: rows, remarks: gradebook.remarks + matchingRemarks + remarks)
    }

    private func changes(in column: LabColumn) -> [String] {
        let lab = column.lab.id
        let headings: [(LabColumn.Cell.Change, String)] = [
            (.excused, "Excused from \(lab), left unchanged"),
            (.kept, "Kept existing grades for \(lab) (use --overwrite-grades to replace them)"),
            (.overwritten, "Lowered or replaced grades for \(lab)"),
            (.cleared, "Cleared grades for \(lab) that look like formulas"),
        ]
        let cells = matched.map { (name: $0.person.name, cell: column.cell($0.person, $0.row)) }
        return headings.flatMap { change, heading in
            remark(heading, cells.filter { $0.cell.change == change }.map { "\($0.name) (\($0.cell.detail))" })
        }
    }

    /// The grades that a new column would delete or lower if the instructor mapped it to an assignment during the import.
    private func gradesAtRisk(in column: LabColumn) -> [String] {
        guard column.exported == nil else { return [] }
        let used = columns.compactMap(\.exported)
        let assignments = list.gradeColumns.filter { !used.contains($0) && list.titles[$0].hasSuffix(")") }
        let atRisk = matched.compactMap { person, row -> String? in
            let points = Points.value(column.cell(person, row).text) ?? -.infinity
            let grades = assignments.compactMap { index -> String? in
                guard let grade = person.grade(in: index), Points.value(grade) ?? .infinity > points else { return nil }
                return "\(grade) in \"\(list.titles[index])\""
            }
            let shown = grades.prefix(Self.maxListedGrades) + (grades.count > Self.maxListedGrades ? ["and more"] : [])
            return grades.isEmpty ? nil : "\(person.name) (\(shown.joined(separator: ", ")))"
        }
        return remark(
            "If \(column.lab.id) belongs to an existing assignment, use --column '\(column.lab.id)=TITLE'. Mapping it during the import could lower or delete these grades",
            atRisk)
    }
}
