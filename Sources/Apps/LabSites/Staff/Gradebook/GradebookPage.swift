import Classroom
import Grading
import LabServer
import LabViews
import Storage
import Wording

/// The table of grades, with a row for each learner and a column for each lab.
struct GradebookPage {
    let membership: Membership
    let grades: ClassGrades
    let progress: ReplayProgress
    let passback: PassbackLink?
    let regrades: RegradeNotice
    /// The ids of the labs in the order of their courses.
    let courseOrder: [String]

    private var address: ClassAddress { ClassAddress(membership.labClass) }

    var html: String {
        let download: Markup = "<a class=\"button main\" href=\"\(url: address.path("grades"))\">Download grades</a>"
        return ClassFrame(membership: membership, tab: .gradebook).page(
            "Gradebook",
            """
            <div class="page-head">
              <h1>Gradebook</h1>
              <p class="dim">\(summary)</p>
              <p class="buttons">
                \(passback?.button)
                <a class="button" href="\(url: address.path("uploads"))">Uploads</a>
                <a class="button" href="\(url: address.path("verify"))">\(progress.isRunning ? "Verifying…" : "Verify")</a>
                \(if: membership.canGrade && grades.labs.contains(where: \.hasWork), download)
              </p>
            </div>
            \(passback?.warning)\(regrades.markup)
            \(GradeWarnings(grades: grades, labClass: membership.labClass).markup)
            \(grades.rows.isEmpty || grades.labs.isEmpty ? empty : table)
            """)
    }

    private var summary: String {
        guard !grades.rows.isEmpty else { return "" }
        let work = grades.rows.flatMap { $0.grades.values.flatMap(\.labGrades).compactMap(\.work) }
        let verified = work.count { $0.state == .verified }
        let learners = counted(grades.rows.count, "learner")
        return verified == 0 ? learners : "\(learners), \(verified) of \(counted(work.count, "grade")) verified"
    }

    private var empty: Markup {
        let text: Markup =
            grades.rows.isEmpty
            ? "Nobody has joined yet. <a href=\"\(url: address.path("projector"))\">Show the join code</a>"
            : "Points appear here as learners work on graded assignments, with nothing to submit."
        return "<div class=\"card empty\"><h2>No grades yet</h2><p>\(text)</p></div>"
    }

    /// By due date, and then by course. The downloads keep the order of `grades.labs`.
    private var columns: [ClassGrades.Column] {
        func place(of lab: ClassGrades.Column) -> (Int64, Int) {
            (lab.deadline ?? .max, courseOrder.firstIndex(of: lab.id) ?? .max)
        }
        return grades.labs.sorted { place(of: $0) < place(of: $1) }
    }

    private var table: Markup {
        let labs = columns
        let gradebook = grades.gradebook
        let people = grades.rows.map(\.member).labelledPeople
        let missed = grades.missedLabs
        let rows: [Markup] = grades.rows.indices.map { index in
            let cells = cells(of: grades.rows[index], for: people[index], in: labs, missed: missed[index])
            return "<tr>\(cells)\(total(of: gradebook.rows[index], in: gradebook))</tr>"
        }
        let hasVerified = grades.rows.contains {
            $0.grades.values.flatMap(\.labGrades).contains { $0.work?.state == .verified }
        }
        let mark: Markup =
            " <span aria-hidden=\"true\"><b class=\"done\">✓</b> marks a grade that a replay has verified.</span>"
        let hasMissed = missed.contains { !$0.isEmpty }
        return """
            <div class="card sheet gradebook" tabindex="0" role="region" aria-label="Points by learner and lab">
              <table>
                <thead><tr>
                  <th scope="col">Learner</th>
                  \(labs.map(heading))
                  <th scope="col" class="number">Total<small>\(Points.counted(gradebook.maxTotal()))</small></th>
                </tr></thead>
                <tbody>\(rows)</tbody>
                <tfoot><tr><th scope="row">Average</th>\(labs.map(average))<td></td></tr></tfoot>
              </table>
            </div>
            <p class="dim legend">Click a grade for its breakdown, or to change it.\(if: hasMissed, " Missed work counts as 0.")\(if: hasVerified, mark)</p>
            """
    }

    private func heading(_ lab: ClassGrades.Column) -> Markup {
        let dates = ClassDate(timeZone: membership.labClass.timeZone)
        let due: Markup? = lab.deadline.map { "<small>due \(dates.text($0))</small>" }
        return "<th scope=\"col\">\(lab.title)<small>\(Points.counted(lab.maxPoints))</small>\(due)</th>"
    }

    private func cells(of row: ClassGrades.Row, for person: Person, in labs: [ClassGrades.Column], missed: Set<String>)
        -> Markup
    {
        let cells: [Markup] = labs.map { lab in
            let hasExtension =
                grades.schedule.exams[lab.id] == nil
                && grades.schedule.deadline(of: lab.id, for: person.id) ?? .min > lab.deadline ?? .max
            return GradeCell(
                grade: row.grades[lab.id], person: person.id, lab: lab, hasExtension: hasExtension,
                isMissed: missed.contains(lab.id), isLimited: grades.isLimitedByPractice(row, in: lab.id),
                address: address
            ).markup
        }
        let name: Markup =
            membership.canGrade
            ? "<a href=\"\(url: address.person(person.id))\">\(person.name)</a>" : .text(person.name)
        return "<th scope=\"row\">\(name)</th>\(cells)"
    }

    private func total(of row: Gradebook.Row, in gradebook: Gradebook) -> Markup {
        let possible = gradebook.maxTotal(for: row)
        let own: Markup? = possible == gradebook.maxTotal() ? nil : " <small>of \(Points.text(possible))</small>"
        return "<td class=\"number total\">\(Points.text(gradebook.total(of: row)))\(own)</td>"
    }

    private func average(_ lab: ClassGrades.Column) -> Markup {
        let points: [Double] = grades.rows.compactMap { $0.grades[lab.id]?.points }
        guard !points.isEmpty else { return "<td></td>" }
        let mean = (points.reduce(0, +) / Double(points.count) * 10).rounded() / 10
        return "<td><b>\(Points.text(mean))</b> <small>(\(counted(points.count, "learner")))</small></td>"
    }
}

extension ClassAddress {
    func upload(_ id: Int64) -> String { path("uploads/\(id)") }

    /// The link back from the pages below the gradebook.
    func backLink(to part: String = "gradebook", _ title: String = "Gradebook") -> Markup {
        "<a class=\"up\" href=\"\(url: path(part))\"><span aria-hidden=\"true\">← </span>\(title)</a>"
    }
}
