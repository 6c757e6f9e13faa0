import Classroom
import LabFormat
import LabHosting
import LabServer
import LabViews

/// The form of `BulkRulesForm`. It shows the values of the request, so that neither Cancel nor a refusal loses them.
struct BulkRulesPage {
    private typealias Field = BulkRulesForm.Field

    private let request: ClassRequest
    private let schedule: Schedule
    private let groups: [LabGroup]

    private static let title = "Set rules for several labs"

    init(_ request: ClassRequest) throws {
        self.request = request
        schedule = try request.classes.schedule(of: request.labClass)
        groups = LabGroup.all(in: request.catalogue, outsideExamsOf: schedule)
    }

    func html(notice: Notice?) -> String {
        request.frame(.labs).page(
            Self.title, script: "managing.js", notice: notice,
            """
            <div class="page-head"><a class="crumb" href="\(url: request.address.path("labs"))">Assignments</a>
              <h1>\(Self.title)</h1></div>
            <form class="columns even" id="bulk-rules" method="post" action="\(url: request.address.path(ClassAddress.bulkRulesPart))">
              <div class="stack">\(exams)\(groups.compactMap(section))</div>
              <section class="card box roomy"><fieldset class="whole-form"\(request.disabledAfterEnd)>
                <h2>Rules</h2>
                <p class="dim">An empty field leaves that rule as it is. Times are in \(request.labClass.timeZone).</p>
                \(rows)
                <p class="buttons save-rules"><button class="main">Preview</button></p>
              </fieldset></section>
            </form>
            """)
    }

    private var exams: Markup? {
        let rows = schedule.orderedExams.map { exam -> Markup in
            let isTicked = request.fields.all(Field.exam.rawValue).contains(exam.id)
            return """
                <li><label class="choice"><input type="checkbox" name="\(Field.exam.rawValue)" value="\(exam.id)"\(if: isTicked, " checked")><bdi
                  >\(request.catalogue.title(of: exam.id, in: schedule))</bdi></label>
                  <span class="dim">\(schedule.rules(of: exam.id)?.opens.map(request.dates.text) ?? "")</span></li>
                """
        }
        guard !rows.isEmpty else { return nil }
        return """
            <section class="card lab-group"><div class="group-head"><h2>Exams</h2><span class="dim">can only be moved</span></div>
              <ul role="list">\(rows)</ul></section>
            """
    }

    /// A lab that is in several courses is listed in the first.
    private func section(_ group: LabGroup) -> Markup? {
        let labs = group.labs.filter { groups.listing($0).first?.field == group.field }
        guard !labs.isEmpty else { return nil }
        return """
            <section class="card lab-group">
              <div class="group-head"><h2>\(group.title)</h2><span class="dim">Position</span></div>
              <ul role="list">\(labs.map(row))</ul>
            </section>
            """
    }

    private func row(_ lab: String) -> Markup {
        let title = request.catalogue.title(ofLab: lab)
        let isTicked = request.fields.all("lab").contains(lab)
        let due = schedule.deadlines[lab].map { "due \(request.dates.text($0))" }
        let position = number(
            BulkRulesForm.positionField(ofLab: lab), in: BulkRulesForm.positionsRange, label: "Position of \(title)")
        return """
            <li><label class="choice"><input type="checkbox" name="lab" value="\(lab)"\(if: isTicked, " checked")>\(title)</label>
              <span class="dim">\(due ?? lab)</span>\(position)</li>
            """
    }

    private var rows: [Markup] {
        let chosen = request.fields[Field.preset.rawValue]
        let presets: [Markup] = Assignment.Preset.allCases.map {
            .option($0.title, value: $0.rawValue, isSelected: $0.rawValue == chosen)
        }
        let days = BulkRulesForm.daysRange
        return [
            .rule(
                "Preset",
                """
                <select name="\(Field.preset.rawValue)" aria-label="Preset"><option value="">Unchanged</option>\(presets)</select>
                """),
            .rule("Opens", date(.opens, label: "Opens")),
            .rule("Due", date(.due, label: "Due")),
            .rule(
                "Interval",
                """
                \(number(Field.interval.rawValue, in: days, label: "Interval in days"))<span class="dim">days</span>
                <p class="dim">Position 1 gets the dates above, and each further position is this much later.
                  Without an interval, all labs get the same dates.</p>
                """),
            .rule(
                "Or move by",
                """
                \(number(Field.move.rawValue, in: BulkRulesForm.moveRange, label: "Days to move the dates by"))<span class="dim">days</span>
                """),
            .rule(
                "Worth",
                """
                <input type="number" step="any" name="\(Field.maxPoints.rawValue)" aria-label="Worth in points"
                  value="\(request.fields[Field.maxPoints.rawValue] ?? "")"><span class="dim">points</span>
                """),
            .rule(
                "Late work",
                """
                \(number(Field.latePercent.rawValue, in: 0...100, label: "Late credit in percent"))<span class="dim">% for</span>
                \(number(Field.lateDays.rawValue, in: days, label: "Late days"))<span class="dim">days</span>
                """),
        ]
    }

    private func date(_ field: Field, label: String) -> Markup {
        DeadlineField.markup(name: field.rawValue, value: request.fields[field.rawValue] ?? "", label: label)
    }

    private func number(_ name: String, in range: ClosedRange<Int>, label: String) -> Markup {
        """
        <input type="number" name="\(name)" value="\(request.fields[name] ?? "")" aria-label="\(label)"
          min="\(range.lowerBound)" max="\(range.upperBound)">
        """
    }
}
