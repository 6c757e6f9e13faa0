import Classroom
import DataFiles
import Storage

extension ClassGrades {
    /// A row for each grade, with its breakdown and the help that was used.
    ///
    /// - Parameter roster: Supplies the identifiers that distinguish learners with the same name.
    package func details(roster: Roster?) -> GradebookTable {
        let header: [String] = [
            "learner", "roster IDs", "lab", "title", "grade", "maximum", "points on time", "of which not checked",
            "late points", "late credit", "lab maximum", "reason for override", "help used",
        ]
        let ids = identifiers(on: roster)
        let hasWritten = rows.contains { $0.grades.values.contains { $0.work?.written.isEmpty == false } }
        let writtenHeader = hasWritten ? ["written points", "written maximum", "answers not graded"] : []

        let cells: [[String]] = rows.enumerated().flatMap { index, row -> [[String]] in
            let person: [String] = [
                row.member.person.name, ids[index],
            ]
            return labs.compactMap { lab in
                guard let grade = row.grades[lab.id], grade.work != nil || grade.override != nil else { return nil }
                let work: LabGrade.Work? = grade.work
                let numbers: [Double?] = [
                    grade.maximum, work.map { Double($0.points) }, work.map { Double($0.uncheckedPoints) },
                    Double(grade.latePoints), work?.lateCredit, work.map { Double($0.maxPoints) },
                ]
                let cells: [String] =
                    (person + [lab.id, lab.title]).map(CSVText.plain)
                    + [grade.points.map { Points.text($0) } ?? Gradebook.Score.excusedText]
                    + numbers.map { $0.map { Points.text($0) } ?? "" }
                    + [grade.override?.reason ?? "", grade.help.text].map(CSVText.plain)
                let labCase = CSVText.plain(work?.labCase ?? "")
                guard hasWritten else { return cells + [labCase] }
                guard let work else { return cells + ["", "", "", labCase] }
                return cells + [
                    Points.text(work.writtenPoints), "\(work.possible - work.maxPoints)", "\(grade.ungradedAnswers)",
                    labCase,
                ]
            }
        }
        return GradebookTable(header: header + writtenHeader, rowsEndingInCase: cells)
    }
}

extension GradebookTable {
    /// The last column is left out if no row has a case.
    init(header: [String], rowsEndingInCase rows: [[String]]) {
        let hasCases = rows.contains { $0.last != "" }
        self.init(rows: ([header + ["case"]] + rows).map { Array($0.dropLast(hasCases ? 0 : 1)) })
    }
}
