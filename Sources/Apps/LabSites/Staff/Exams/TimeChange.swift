import Classroom
import Hummingbird
import LabServer
import LabViews
import Storage
import Wording

/// Adds an adjustment to an exam or undoes one, after a page that shows the new ends.
struct TimeChange {
    let request: ClassRequest
    let schedule: Schedule
    let exam: Exam
    /// Nil for everybody.
    let person: PersonID?
    /// Where the form is sent.
    let path: String

    static let undoAction = "undo"
    private static let field = "adjustment"

    var adjustments: [ExamAdjustment] { schedule[adjustmentsOf: person, in: exam.id] }

    /// The one that the form names.
    func chosen() throws -> ExamAdjustment {
        guard let found = adjustments.first(where: { $0.id == request.staff.id(Self.field) }) else { throw StaleForm() }
        return found
    }

    /// Returns the preview, if the change has to be confirmed first.
    func add(_ adjustment: ExamAdjustment, title: String, button: String) throws -> Response? {
        try save(adjustments + [adjustment], reason: text(of: adjustment), title: title, button: button)
    }

    func undo(_ adjustment: ExamAdjustment) throws -> Response? {
        let others = adjustments.filter { $0 != adjustment }
        if reopens(adjustment) {
            return try save(others, reason: "Reopened", title: "Reopen this sitting?", button: "Reopen")
        }
        return try save(
            others, reason: "Undone (\(text(of: adjustment)))", title: "Undo this adjustment?", button: "Undo")
    }

    /// A row for each adjustment.
    func markup(canUndo: (ExamAdjustment) -> Bool) -> Markup {
        let rows = adjustments.map { adjustment -> Markup in
            let time = adjustment.made > 0 ? request.dates.text(adjustment.made) : ""
            let button: Markup = """
                <button class="small" name="do" value="\(Self.undoAction)">\(reopens(adjustment) ? "Reopen" : "Undo")</button>
                """
            return """
                <form class="field-row adjustment" method="post" action="\(url: path)">\(Decision.previewField)\
                \(Markup.hidden(Self.field, String(adjustment.id)))
                  <span>\(text(of: adjustment)) <span class="dim">\(time)</span></span>\(if: canUndo(adjustment), button)</form>
                """
        }
        return "\(rows)"
    }

    private func reopens(_ adjustment: ExamAdjustment) -> Bool {
        adjustment.stopsClock && adjustment == adjustments.last
    }

    private func text(of adjustment: ExamAdjustment) -> String {
        let minutes = counted(adjustment.seconds / 60, "minute")
        return switch adjustment.kind {
        case .minutes where adjustment.seconds == 0:
            "Time extended to \(request.dates.text(adjustment.earliestEnd ?? 0))"
        case .minutes: "\(minutes) added"
        case .minutesForAll: "\(minutes) added for everybody"
        case .outage: "Resumed after an outage of \(minutes)"
        case .handIn: "Handed in"
        case .end: "Ended by staff"
        }
    }

    private func save(_ changed: [ExamAdjustment], reason: String, title: String, button: String) throws -> Response? {
        var change = try RuleChange(request)
        guard change.old[adjustmentsOf: person, in: exam.id] == adjustments else { throw StaleForm() }
        change.people = person.map { [$0] }
        change.schedule[adjustmentsOf: person, in: exam.id] = changed
        let details = try newEnds(from: change.old, to: change.schedule)
        if request.fields["preview"] != nil {
            change.question = .init(title: title, details: details, button: button, isDangerous: false)
        }
        return try change.save(reason: reason, from: path, on: person == nil ? .live : .gradebook)
    }

    /// Refuses more time for somebody who has seen the solutions.
    private func newEnds(from old: Schedule, to new: Schedule) throws -> Markup {
        func row(_ name: String, _ id: PersonID?) throws -> Markup? {
            let before = ExamSitting(exam, of: id, in: old)
            let end = ExamSitting(exam, of: id, in: new).end
            guard end != before.end else { return nil }
            guard end < before.end || !old.allowsReview(of: before, now: request.now) else {
                throw SiteError(.conflict, "\(name) can see the solutions. Allow a retake instead.")
            }
            return """
                <tr><th scope="row"><bdi>\(name)</bdi></th><td>\(request.dates.text(before.end))</td>
                  <td><b>\(request.dates.text(end))</b>\(if: end < request.now, " (passed)")</td></tr>
                """
        }
        let people = try request.classes.members(of: request.labClass.id).labelledPeople.filter {
            person == nil ? old.examStarts[$0.id]?[exam.id] != nil : $0.id == person
        }
        var rows = try people.compactMap { try row($0.name, $0.id) }
        if person == nil, let closing = try row("Closing time", nil) { rows.insert(closing, at: 0) }
        guard !rows.isEmpty else { return "<p>No end time changes.</p>" }
        let head: Markup = "<th scope=\"col\">Ends</th><th scope=\"col\">Before</th><th scope=\"col\">After</th>"
        return "<div class=\"differences\" id=\"new-ends\">\(Markup.sheet("New ends", head: head, rows: rows))</div>"
    }
}
