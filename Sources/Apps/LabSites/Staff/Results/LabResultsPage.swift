import Classroom
import Grading
import HTTPTypes
import LabEngine
import LabFormat
import LabMarkup
import LabServer
import LabViews
import Storage
import Wording

/// The results of one lab or exam: its grades, the written answers to grade, and a row for each task.
struct LabResultsPage {
    private typealias Cases = [(labCase: LabCase, results: LabResults)]

    private let request: ClassRequest
    private let schedule: Schedule
    private let grader: ClassGrader
    /// The id of the lab or the exam.
    private let column: String
    private let work: StoredWork
    private let results: ClassResults

    init(_ request: ClassRequest) throws {
        self.request = request
        schedule = try request.classes.schedule(of: request.labClass)
        grader = try request.grader
        column = schedule.column(of: request.context.labID ?? "")
        work = try StoredWork(of: column, in: schedule, request.classes)
        results = try ClassResults(work.attempts, of: column, in: schedule, by: grader)
        guard !results.labs.isEmpty else { throw SiteError(.notFound, "This class has no such lab.") }
    }

    private var address: ClassAddress { request.address }
    private var hidesNames: Bool { request.fields.hidesNames }
    /// On a projector, verdicts, advice and what learners typed appear only on request.
    private var showsAnswers: Bool { !hidesNames || request.fields["answers"] == "shown" }

    func html(notice: Notice?) throws -> String {
        let title = grader.title(of: column, in: schedule)
        let written = try grader.answers(in: work, schedule, now: request.now)
        let parts = try results.labs.map { results in
            let answers = try grader.questions(of: written.filter { $0.key.lab == results.lab.id }, in: results.lab)
            return LabAnswers(request: request, grader: grader, lab: results.lab, schedule: schedule, answers: answers)
        }
        let releases = parts.map(PointsRelease.init).filter { !hidesNames && $0.markup != nil }
        let toGrade = parts.flatMap { part in
            AskedQuestion.all(in: part.lab, and: part.answers.map(\.question))
                .map(AnswerLists(part, showsAnswers: showsAnswers).written)
        }
        let started = results.labs.map(\.started).max() ?? 0
        let counts = results.labs[0].isExam ? "final answers" : "first tries"
        let dashboard = address.path("", [("lab", results.labs[0].lab.id), ("names", "hidden")])
        let back: Markup =
            "<a class=\"up\" href=\"\(url: dashboard)\"><span aria-hidden=\"true\">← </span>Dashboard</a>"
        return request.frame(.results).page(
            "Results - \(title)", notice: notice,
            """
            \(hidesNames ? back : address.backLink(to: "results", "Results"))
            <div class="page-head">
              <h1>\(title)</h1><p class="dim">\(started == 0 ? "Nobody has started it." : "The \(counts) of \(counted(started, "learner"))")</p>
              \(hidesNames ? revealButton : downloads(of: parts))
            </div>
            \(releases.prefix(releases.first?.deferredExam == nil ? .max : 1).compactMap(\.markup))
            \(hidesNames || started == 0 ? nil : try distribution())\(toGrade)
            \(try zip(results.labs, parts).map(tasks))
            """)
    }

    private var revealButton: Markup {
        let verb = showsAnswers ? "Hide" : "Reveal"
        return """
            <form class="buttons" action="\(url: address.results(of: column))">\(Markup.hidden("names", "hidden"))
              <button name="answers" value="\(showsAnswers ? "hidden" : "shown")">\(verb) answers</button>
            </form>\(address.showNamesButton(leadingTo: address.results(of: column)))
            """
    }

    private func downloads(of parts: [LabAnswers]) -> Markup {
        let answered = parts.filter { request.isInstructor && !$0.answers.isEmpty }
        let links = answered.map { part -> Markup in
            let suffix = answered.count > 1 ? " of \(part.lab.withoutValues(part.lab.title))" : ""
            return
                "<a class=\"button\" href=\"\(url: address.path("answers/\(part.lab.id)"))\">Download written answers\(suffix)</a>"
        }
        return "<p class=\"buttons\">\(links)</p>"
    }

    private func distribution() throws -> Markup? {
        let grades = try ClassGrades(work, in: schedule, by: grader, now: request.now)
        guard let maximum = grades.labs.first(where: { $0.id == column })?.maxPoints else { return nil }
        let points = grades.rows.compactMap { $0.grades[column]?.points }
        return .box(
            points.count > 1 ? "Grades of \(points.count) learners" : "Grades", id: "distribution",
            ResultCharts.histogram(of: points, maximum: maximum))
    }

    private func tasks(of lab: LabResults, _ answers: LabAnswers) throws -> Markup {
        let cases = showsAnswers ? try results.byCase(lab) : []
        let quizzes = try grader.quizResults(of: lab.lab, attempts: lab.isExam ? lab.attempts.reversed() : lab.attempts)
        let lists = AnswerLists(answers, showsAnswers: showsAnswers)
        let steps = zip(1..., lab.lab.steps).compactMap { position, step -> Markup? in
            let rows = lab.rows.indices.filter { lab.rows[$0].step == position }.map { index in
                let quiz = quizzes.first { $0.quiz.line == lab.rows[index].task.line }
                return row(index, of: lab, cases: cases, answers: quiz.map(lists.quiz))
            }
            guard !rows.isEmpty else { return nil }
            let demo = showsAnswers ? address.demo(of: lab.lab, step: step.id) : nil
            let present: Markup? = demo.map { " <a class=\"dim\" href=\"\(url: $0)\" target=\"_blank\">Present</a>" }
            return """
                <h3>Step \(position): \(lab.lab.withoutValues(step.title))\(present)</h3><ul class="result-rows" role="list">\(rows)</ul>
                """
        }
        guard !steps.isEmpty else { return "" }
        let legend = ResultCharts.legend(TaskTally(sumOf: lab.rows.map(\.tally)))
        let title = results.labs.count > 1 ? lab.lab.withoutValues(lab.lab.title) : "Tasks"
        let byCase = caseRows(cases) { TaskTally(sumOf: $0.rows.map(\.tally)) }
        return """
            <section class="card box task-results">
              <header><h2>\(title)</h2>\(if: showsAnswers && lab.started > 1, legend)</header>
              \(if: cases.count > 1, "<h3>All tasks, by case</h3>\(byCase)")\(steps)
            </section>
            """
    }

    private func caseRows(_ cases: Cases, isSum: Bool = true, _ tally: (LabResults) -> TaskTally) -> Markup {
        let rows = cases.filter { tally($0.results).total > 0 }.map { labCase, results -> Markup in
            """
            <li><div>\(labCase.title) <span class="dim">\(results.started) started</span></div>
              \(ResultCharts.bar(tally(results), isSum: isSum, learners: results.started))</li>
            """
        }
        return "<ul class=\"result-rows\" role=\"list\">\(rows)</ul>"
    }

    private func row(_ index: Int, of lab: LabResults, cases: Cases, answers: Markup?) -> Markup {
        let row = lab.rows[index]
        let prose = ProseMarkup(lab.lab)
        let mistakes = (showsAnswers ? lab.mistakes(in: row) : []).map { mistake -> Markup in
            """
            <p><span class="tag">\(counted(mistake.learners, "learner"))</span> \(prose.title(mistake.text, allowsLinks: false))
              <a href="\(url: address.replay(ofMistake: mistake.example.index, in: mistake.example.work))">Play</a></p>
            """
        }
        let byCase: Markup? = cases.count > 1 ? caseRows(cases, isSum: false) { $0.rows[index].tally } : nil
        let more = answers.map { [$0] } ?? Array(mistakes.dropFirst())
        var topics = byCase == nil ? [] : ["cases"]
        if !more.isEmpty { topics.insert(answers == nil ? "other mistakes" : "answers", at: 0) }
        let details: Markup = """
            <details\(if: hidesNames, " open")><summary>\(capitalised(listed(topics)))</summary>\(more)\(byCase)</details>
            """
        let minutes = (row.medianSeconds ?? 0) / 60
        var notes = row.task.isPrediction ? ["prediction"] : []
        if minutes > 0 { notes.append("median \(minutes) min") }
        return """
            <li><div><b>\(prose.title(row.task.title, allowsLinks: false))</b>
                <span class="dim">\(notes.joined(separator: ", "))</span>\(mistakes.first)\(if: !topics.isEmpty, details)</div>
              \(if: showsAnswers, ResultCharts.bar(row.tally, learners: lab.started))</li>
            """
    }
}
