import Classroom
import Grading
import LabEngine
import LabFormat
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// One member of a class: their attempts and extensions, and for instructors the forms that change them.
struct PersonPage {
    private let request: ClassRequest
    private let member: Member
    private let schedule: Schedule
    private let dates: ClassDate

    init(_ request: ClassRequest) throws {
        self.request = request
        member = try request.memberInPath()
        schedule = try request.classes.schedule(of: request.labClass)
        dates = request.dates
    }

    private var person: Person { member.person }

    func html(notice: Notice?) throws -> String {
        var body: Markup = "<div class=\"stack\">\(try attempts())\(extensions)\(allowance)</div>"
        if request.isInstructor {
            let boxes = try PersonBoxes(request, member: member).markup()
            body = "<div class=\"columns\">\(body)<div class=\"stack\">\(boxes)</div></div>"
        }
        return request.frame(.people).page(
            person.name, notice: notice,
            """
            <div class="page-head">
              <a class="crumb" href="\(url: request.address.path("people"))">People</a>
              <h1>\(person.name)</h1>
              <p class="dim">\(member.shownRole.title)\(member.identifier.map { " \($0)" } ?? ""), joined \(dates.text(member.joined))</p>
            </div>
            \(body)
            """)
    }

    private func attempts() throws -> Markup {
        guard member.shownRole == .learner else {
            return "<p class=\"card empty\">The work of staff is not shown or graded.</p>"
        }
        let rows: [Markup] = try request.attempts(of: person, in: schedule).map(row)
        guard !rows.isEmpty else { return "<p class=\"card empty\">\(person.name) has not started a lab yet.</p>" }
        let head: Markup = """
            <th scope="col">Attempt</th><th scope="col">Progress</th><th class="number" scope="col">Points</th>
            <th scope="col">Help taken</th><th scope="col">Last input</th>
            """
        return .sheet("Attempts", head: head, rows: rows)
    }

    private func row(_ summary: AttemptSummary) -> Markup {
        let (header, status) = (summary.attempt.header, summary.status)
        let lab: Lab? = request.catalogue.labs[header.lab]
        let steps: Int? = lab?.steps(in: summary.mode).count
        let progress: Markup =
            status.endedSteps >= steps ?? .max
            ? "<span class=\"tag good\">Finished</span>"
            : "<span class=\"tag on\">Step \(status.step)\(steps.map { " of \($0)" } ?? "")</span>"
        let written: Int = header.isGraded ? lab?.writtenPoints(in: header.mode).values.reduce(0, +) ?? 0 : 0
        let maximum: String =
            lab.map { " " + AttemptPoints(status.points, of: $0.points(in: header.mode), written: written).maximum }
            ?? ""
        let notes: [String?] = [
            summary.mode == .lab ? nil : "\(header.mode) mode", header.practice ? "practice" : nil,
            header.number > 1 ? "attempt \(header.number)" : nil,
        ]
        let help = HelpSummary.text(
            hints: status.hints, revealedBlanks: status.revealedBlanks, solutions: status.solutions,
            givenUpSteps: status.givenUpSteps)
        let points: Markup = "\(status.points)<span class=\"dim\">\(maximum)</span>"
        let grade: Markup = """
            <a href="\(url: request.address.grade(of: person.id, lab: header.lab))" title="See the grade">\(points)</a>
            """
        let address = request.address.work(of: person.id, lab: header.lab, attempt: summary.attempt.id)
        return """
            <tr><th scope="row"><a class="attempt" href="\(url: address)">\(request.catalogue.title(ofLab: header.lab))</a> <span
              class="dim">\(notes.compactMap(\.self).joined(separator: ", "))</span></th>
              <td>\(progress)</td><td class="number time">\(header.isGraded && schedule.isGraded(header.lab) ? grade : points)</td>
              <td class="dim">\(help)</td>
              <td class="dim time">\(status.lastInput.map { Elapsed.ago($0, now: request.now) } ?? "none")</td></tr>
            """
    }

    private var allowance: Markup? {
        guard member.shownRole == .learner, request.isInstructor, request.labClass.ended == nil else { return nil }
        let stored: Allowance = schedule.allowances[person.id] ?? Allowance()
        func field(_ name: String, _ label: String, _ value: Int, _ range: ClosedRange<Int>) -> Markup {
            """
            <label class="field"><span>\(label)</span>
              <input type="number" name="\(name)" value="\(value)" min="0" max="\(range.upperBound)"></label>
            """
        }
        return .box(
            "Extra time in all assignments", id: "allowance",
            """
            <p class="dim">It also applies to assignments that you add or move later. Exams only get the longer time limit,
            which also moves this learner's closing time.</p>
            <form class="field-row" method="post" action="\(url: request.address.person(person.id))">
              \(Decision.previewField)\(PersonForm.storedValues(stored).markup())
              \(field("extra-days", "Days after each due date", stored.extraDays, Allowance.daysRange))
              \(field("extra-percent", "Percent added to time limits", stored.extraPercent, Allowance.percentRange))
              \(Markup.submit(PersonForm.Action.allowance, "Save"))
            </form>
            """)
    }

    private var extensions: Markup? {
        guard member.shownRole == .learner, !schedule.homeworkDeadlines.isEmpty else { return nil }
        let table = ExtensionTable(request, schedule: schedule).markup(of: [person], showsNames: false)
        let address = request.address.path("extensions", [("person", String(person.id))])
        let give: Markup = "<p class=\"buttons\"><a class=\"button\" href=\"\(url: address)\">Give an extension</a></p>"
        let none: Markup = "<p class=\"dim\">The due dates of the class apply.</p>"
        return .box("Extensions", "\(table ?? none)\(if: request.isInstructor && request.labClass.ended == nil, give)")
    }
}
