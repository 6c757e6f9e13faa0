package import Classroom
import DataFiles
import LabEngine
package import LabFormat
package import Storage

/// The results of a class in its labs and exams. Nothing is replayed, and uploads and practice are left out.
package struct ClassResults: Sendable {
    /// One of the tasks with the worst results, as `shardlab class` reports it.
    package struct WeakTask: Encodable, Sendable {
        package let lab: String
        package let step: Int
        package let task: String
        package let isExam: Bool
        package let wrong: Int
        package let tried: Int
        package let notReached: Int
        package let mistake: String?
        package let learnersWithMistake: Int?
    }

    private static let maxWorst: Int = 5

    /// The parts of an exam follow each other.
    package private(set) var labs: [LabResults] = []
    private let grader: ClassGrader
    private let schedule: Schedule

    /// - Parameter column: A lab or an exam; nil for all.
    package init(_ attempts: [MemberAttempt], of column: String? = nil, in schedule: Schedule, by grader: ClassGrader)
        throws(StoreError)
    {
        self.grader = grader
        self.schedule = schedule
        let byLab = Dictionary(grouping: attempts.indices) { attempts[$0].attempt.header.lab }
        let learners =
            schedule.examStarts.isEmpty ? [] : try grader.classes.learners(of: schedule.labClass.id).map(\.id)
        let columns = column.map { [$0] } ?? grader.ordered(Set(schedule.labs.map(schedule.column(of:))), in: schedule)
        for column in columns {
            let examinees = Set(learners.filter { schedule.examStarts[$0]?[column] != nil })
            let isExam = schedule.exams[column] != nil
            let scope = AttemptScope(classID: schedule.labClass.id, isExam: isExam)
            let sittings = schedule.exams[column].map(schedule.sittings(of:)) ?? [:]
            for id in schedule.labs(in: column) where schedule.contains(id) {
                let own = byLab[id, default: []].map { attempts[$0] }.filter { work in
                    let isOnlyReviewed =
                        work.status.inputs == 0 && work.attempt.began > sittings[work.person]?.end ?? .max
                    return work.attempt.header.isGraded && !isOnlyReviewed
                        && (scope.includes(work.origin) || work.isAccepted)
                }
                guard !own.isEmpty || !examinees.isEmpty || schedule.hasChosen(id) || columns.count == 1,
                    let lab = grader.lab(id)
                else { continue }
                labs.append(
                    try LabResults(lab, isExam: isExam, attempts: own, examinees: examinees, rules: grader.rules))
            }
        }
    }

    /// The worst first. It leaves out predictions, which come before the lesson, and what only one learner got wrong.
    package func worst(among isIncluded: (LabResults) -> Bool = { _ in true }) -> [(
        lab: LabResults, row: LabResults.Row
    )] {
        let all = labs.filter(isIncluded).flatMap { lab in
            lab.rows.filter { $0.tally[.wrong] > 1 && !$0.task.isPrediction }.map { (lab: lab, row: $0) }
        }
        return Array(all.sorted { $0.row.tally.difficulty > $1.row.tally.difficulty }.prefix(Self.maxWorst))
    }

    /// The results of a lab in each of its cases that somebody has played.
    package func byCase(_ results: LabResults) throws(StoreError) -> [(labCase: LabCase, results: LabResults)] {
        var cases: [(LabCase, LabResults)] = []
        for labCase in results.lab.cases {
            let own = results.attempts.filter { $0.attempt.header.labCase == labCase.id }
            guard !own.isEmpty else { continue }
            let part = try LabResults(
                results.lab, isExam: results.isExam, attempts: own, examinees: [], rules: grader.rules)
            cases.append((labCase, part))
        }
        return cases
    }

    var weakTasks: [WeakTask] {
        worst().map { results, row in
            let words = results.lab.ellipsisSubstitution
            let mistake = results.mistakes(in: row).first
            return WeakTask(
                lab: results.lab.id, step: row.step, task: words.plain(row.task.title), isExam: results.isExam,
                wrong: row.tally[.wrong], tried: row.tally.tried, notReached: row.tally[.notReached],
                mistake: mistake.map { words.plain($0.text) }, learnersWithMistake: mistake?.learners)
        }
    }

    /// A row for each task, and after a lab's rows the same for each of its cases.
    package func table() throws(StoreError) -> GradebookTable {
        let outcomes = TaskTally.Outcome.shownOrder
        let header =
            ["lab", "title", "step", "task", "counts", "learners"] + outcomes.map(\.text)
            + ["median seconds", "most common mistake", "learners with it", "rank"]
        let worst = worst().map { [$0.lab.lab.id, "\($0.row.task.line)"] }
        var rows: [[String]] = []
        for whole in labs {
            let lab = whole.lab
            let title = grader.title(of: schedule.column(of: lab.id), in: schedule)
            for (caseID, results) in [("", whole)] + (try byCase(whole)).map({ ($0.labCase.id, $0.results) }) {
                for row in results.rows where row.tally.total > 0 {
                    let mistake = results.mistakes(in: row).first
                    let rank = caseID.isEmpty ? worst.firstIndex(of: [lab.id, "\(row.task.line)"]) : nil
                    var cells = [lab.id, title, "\(row.step)", lab.ellipsisSubstitution.plain(row.task.title)]
                    cells += [whole.isExam ? "final answer" : "first try", "\(row.tally.total)"]
                    cells += outcomes.map { "\(row.tally[$0])" }
                    cells += [
                        row.medianSeconds?.description ?? "", lab.ellipsisSubstitution.plain(mistake?.text ?? ""),
                    ]
                    cells += [mistake?.learners.description ?? "", rank.map { "\($0 + 1)" } ?? "", caseID]
                    rows.append(cells.map(CSVText.plain))
                }
            }
        }
        return GradebookTable(header: header, rowsEndingInCase: rows)
    }
}
