import ArgumentParser
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import Progress
import SystemIO
import Wording

/// Shows the progress of learners.
struct ProgressCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "progress", abstract: "Show how far learners are in their labs.")

    @Option(help: "Only this learner.")
    var learner: String?

    @Flag(help: "Print a JSON array.")
    var json = false

    @Flag(help: "For screen readers: no columns.")
    var plain = false

    @Flag(help: "Only how far they are in courses, lab by lab.")
    var courses = false

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let attempts = try Problem.wrapping { () throws(ProgressError) in
            try store.summaries(learner: learner.map(store.existing))
        }
        let rows = rows(attempts, store)
        let courseRows = try courseProgress(rows, store)
        if courses { return try show(courseRows) }
        if json { return try Console.print(try JSONText.pretty(rows)) }
        guard !rows.isEmpty else {
            return try Console.print("Nothing is begun yet. Begin with: shardlab run scale-out/overview")
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        for line in table(rows).lines(on: surface) { try Console.print(line) }
        guard !courseRows.isEmpty else { return }
        for line in [""] + CourseTable.progress(courseRows).lines(on: surface) { try Console.print(line) }
    }

    /// One row per attempt; it says if the folder labs now has another edition of the lab.
    private func rows(_ attempts: [AttemptSummary], _ store: ProgressStore) -> [AttemptRow] {
        var logics: [String: String] = [:]
        for lab in Set(attempts.map(\.attempt.header.lab)) {
            logics[lab] = try? PlayableLab.edition(LabSearchPath.current.texts(of: lab)).logic
        }
        return attempts.map { summary in
            var row = AttemptRow(summary, store: store)
            if let logic = logics[row.lab], let played = row.logic, logic != played { row.otherEdition = true }
            return row
        }
    }

    /// Each learner's progress in the courses that the learner has begun.
    private func courseProgress(_ rows: [AttemptRow], _ store: ProgressStore) throws -> [CourseProgress] {
        var courses: [CourseProgress] = []
        for name in Set(LabSearchPath.current.folders.flatMap { $0.courseNames() }).sorted() {
            let learners = rows.filter { $0.course == name && !$0.practice }.map(\.learner)
            guard !learners.isEmpty, let course = try? LabSearchPath.current.course(named: name) else { continue }
            for learner in Set(learners).sorted() {
                courses.append(try CourseProgress(course, learner: learner, store: store))
            }
        }
        return courses
    }

    private func show(_ courses: [CourseProgress]) throws {
        if json { return try Console.print(try JSONText.pretty(courses.map(CourseRow.init))) }
        guard !courses.isEmpty else {
            return try Console.print("No course is begun yet. shardlab list --courses shows what there is.")
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        for line in CourseTable.progress(courses).lines(on: surface) { try Console.print(line) }
        for course in courses {
            try Console.print("")
            try Console.print(TerminalText.cleanLine("\(course.learner), \(course.course.title)"))
            for lab in course.labs {
                let state =
                    lab.steps.map { "\(lab.passed) of \($0) steps, \(counted(lab.points, "point"))" }
                    ?? "not begun"
                try Console.print("  [\(lab.isDone ? "x" : " ")] \(lab.lab): \(state)")
            }
        }
    }

    private func table(_ rows: [AttemptRow]) -> TextTable {
        var table = TextTable([
            .init("learner"), .init("lab", isWhole: true), .init("mode"), .init("steps passed", isNumeric: true),
            .init("points", isNumeric: true), .init("inputs", isNumeric: true), .init(""),
        ])
        for row in rows {
            table.append([
                row.learner, row.course.isEmpty ? row.lab : "\(row.lab) (\(row.course))", row.mode,
                row.steps.map { "\(row.passed) of \($0)" } ?? "\(row.passed)",
                row.of.map { "\(row.points) of \($0)" } ?? "\(row.points)", "\(row.inputs)",
                [row.practice ? "practice" : "", row.otherEdition == true ? "another edition of the lab" : ""]
                    .filter { !$0.isEmpty }.joined(separator: ", "),
            ])
        }
        return table
    }
}

/// A learner's progress in a course, for programs.
private struct CourseRow: Encodable {
    var learner: String
    var course: String
    var done: Int
    var points: Int
    /// Nil when all is done.
    var next: String?
    var labs: [CourseProgress.LabProgress]

    init(_ progress: CourseProgress) {
        learner = progress.learner
        course = progress.course.id
        done = progress.done
        points = progress.points
        next = progress.next?.lab
        labs = progress.labs
    }
}
