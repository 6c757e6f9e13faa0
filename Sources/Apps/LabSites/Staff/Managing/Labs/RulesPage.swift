import Classroom
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import LabServer
import LabViews
import Storage
import Wording

/// The rules of one assignment, beside what its learners read about them.
struct RulesPage {
    let request: ClassRequest
    let form: RulesForm
    /// Whether the form shows what is stored.
    var isSaved = true

    private var rules: Assignment { form.rules }
    private var lab: Lab { form.lab }

    static func offersPlatformDate(_ rules: Assignment, in schedule: Schedule, lab: String) -> Bool {
        rules.platformDue != nil || schedule.platformDues.values.contains { $0[lab] != nil }
    }

    func html(notice: Notice?) -> String {
        let (title, schedule): (String, Schedule) = (request.catalogue.title(ofLab: lab.id), form.schedule)
        let summary = RuleSummary(
            rules, of: lab, cutoffs: schedule.cutoffs(of: lab.id, for: nil),
            solutionsWithheldUntil: schedule.solutionsWithheldUntil(for: lab.id), dates: request.dates)
        let state: String? = !isSaved ? "Not saved yet" : form.isAssigned ? nil : "Not assigned yet"
        // The first button of a form is the one that Enter presses.
        return request.frame(.labs).page(
            title, notice: notice,
            """
            <div class="page-head"><a class="crumb" href="\(url: request.address.path("labs"))">Assignments</a><h1>\(title)</h1>
              \(state.map { "<p class=\"tag warn\">\($0)</p>" })
              <p class="buttons"><a class="button" href="\(url: request.address.guide(to: lab.id))">Guide</a></p></div>
            <div class="columns even">
              <form class="card box roomy" id="rules" method="post" action="\(url: form.path)">
                <fieldset class="whole-form"\(request.disabledAfterEnd)>
                <button name="do" value="save" hidden></button>\(Decision.previewField)\(form.storedValues.markup())
                <h2>Rules</h2>
                <div class="presets" role="group" aria-label="Presets">\(Assignment.Preset.allCases.map(button))</div>
                \(deviations)\(dateRows(schedule))\(otherRows)
                <p class="buttons save-rules">\(Markup.submit(RulesForm.Action.save, "Save", style: "main"))
                  <span class="dim">If this changes any grade, you see a preview first.</span></p>
              </fieldset></form>
              <section class="card box roomy"><h2>What learners see</h2>
                \(form.problems.isEmpty ? summary.markup(timeZone: request.labClass.timeZone) : "<p class=\"dim\">Correct the marked fields first.</p>")
                <p class="dim">Have you corrected the lab? <a href="\(url: request.address.regrade(of: lab.id))">Regrade it</a>.</p>
              </section>
            </div>
            """)
    }

    private func button(_ preset: Assignment.Preset) -> Markup {
        let summary: String =
            switch preset {
            case .practice: "Everything is open. No grade."
            case .homework: "Solutions are released after the closing date."
            }
        return """
            <button name="preset" value="\(preset.rawValue)" formnovalidate
              aria-pressed="\(preset == rules.preset ? "true" : "false")"><b>\(preset.title)</b> <span class="dim">\(summary)</span></button>
            """
    }

    private var deviations: Markup? {
        let names: [String] = rules.deviations(for: lab, courses: request.catalogue.courses)
        return names.isEmpty
            ? nil
            : "<p class=\"dim\" id=\"deviations\"><span class=\"tag\">modified</span> Differs from the \(rules.preset.title) preset in \(listed(names)).</p>"
    }

    private func dateRows(_ schedule: Schedule) -> [Markup] {
        let reported: String = rules.platformDue.map { " (\(request.dates.text($0)))" } ?? ""
        let follow: Markup = box(
            "platform-due", "Use the due date from the learning platform\(reported)", rules.followsPlatform)
        let closingHint = rules.closes == nil ? "by default, when it is due" : "moves with the due date"
        let isOffered: Bool = Self.offersPlatformDate(rules, in: schedule, lab: lab.id)
        return [
            date(.opens, "Opens", rules.opens),
            date(.due, "Due", rules.due, extra: isOffered ? "\(follow)\(platformNote)" : nil),
            date(.closes, "Closes", rules.closes, extra: hint(closingHint)),
            number(.latePercent, "Late work", String(rules.latePercent), unit: "% credit until it closes"),
        ]
    }

    private var platformNote: Markup? {
        if rules.followsPlatform, rules.solutions == .afterClose {
            return """
                <p class="dim">ShardLab learns a learner's own due date only when they launch the lab, so the solutions may open
                before it. If some learners have a later date, choose Withheld below, and release the solutions yourself.</p>
                """
        }
        return request.labClass.adoptsDates
            ? nil
            : "<p class=\"dim\">Leave this off with Open edX, which keeps reporting the first due date after you change it.</p>"
    }

    private var otherRows: [Markup] {
        var unscaled: Assignment = rules
        unscaled.maxPoints = nil
        let modes: [Markup] = Mode.allCases.filter(lab.modes.contains).map {
            box(
                Assignment.Field.modes.rawValue,
                $0 == .demo && rules.solutions != .open ? "demo, once the solutions are released" : $0.rawValue,
                rules.modes.contains($0), value: $0.rawValue)
        }
        let times: [(Assignment.Solutions, String)] = [
            (.open, "Available now"), (.afterClose, "After the assignment closes for everybody"),
            (.withheld, "Withheld"),
        ]
        let options: [Markup] = times.map { .option($1, value: $0.rawValue, isSelected: $0 == rules.solutions) }
        return [
            number(
                .maxPoints, "Worth", rules.maxPoints.map { Points.text($0) },
                empty: Points.text(unscaled.maximum(for: lab)),
                unit: rules.maximum(for: lab) == unscaled.maximum(for: lab)
                    ? "points" : "points (the lab has \(Points.text(unscaled.maximum(for: lab))))",
                extra: box("graded", "Graded", rules.isGraded)),
            number(
                .attempts, "Attempts", rules.maxAttempts.map { String($0) }, empty: "any",
                unit: "the best one counts"),
            group("Modes", id: "modes", "\(modes)\(problem(.modes))"),
            group("Hints", id: "hints", box("hints", "Allowed (may cost points)", rules.hasHints)),
            row("solutions", "Solutions and demo", "<select id=\"solutions\" name=\"solutions\">\(options)</select>"),
            writtenPoints,
        ]
    }

    private var writtenPoints: Markup {
        let (field, chosen) = (RulesForm.WrittenPoints.field, RulesForm.WrittenPoints(rules))
        // A later edition may have written questions, so the preset's choice is saved anyway.
        guard lab.hasWrittenPoints else { return .hidden(field, chosen.rawValue) }
        let choices: [(RulesForm.WrittenPoints, String)] = [
            (.shown, "Shown as soon as they are given"), (.withheld, "Withheld until you release them"),
        ]
        let options: [Markup] = choices.map { .option($1, value: $0.rawValue, isSelected: $0 == chosen) }
        return row(field, "Written points", "<select id=\"\(field)\" name=\"\(field)\">\(options)</select>")
    }

    // MARK: Fields

    private func date(_ field: Assignment.Field, _ label: String, _ value: Int64?, extra: Markup? = nil) -> Markup {
        let input: Markup = "<input type=\"datetime-local\"\(attributes(field, value.map(request.dates.fieldValue)))>"
        return row(field.rawValue, label, "\(input)\(extra)\(problem(field))")
    }

    private func number(
        _ field: Assignment.Field, _ label: String, _ value: String?, empty: String = "", unit: String,
        extra: Markup? = nil
    ) -> Markup {
        let step: String = field == .maxPoints ? "any" : "1"
        let input: Markup =
            "<input type=\"number\" step=\"\(step)\" placeholder=\"\(empty)\"\(attributes(field, value))>"
        return row(field.rawValue, label, "\(input)\(hint(unit))\(extra)\(problem(field))")
    }

    private func attributes(_ field: Assignment.Field, _ value: String?) -> Markup {
        let name: String = field.rawValue
        let invalid: Markup = " aria-invalid=\"true\" aria-describedby=\"\(name)-problem\""
        let text: String = form.unreadable[field] ?? value ?? ""
        return " id=\"\(name)\" name=\"\(name)\" value=\"\(text)\"\(if: form.problems[field] != nil, invalid)"
    }

    private func problem(_ field: Assignment.Field) -> Markup? {
        form.problems[field].map { "<p class=\"error\" id=\"\(field.rawValue)-problem\">\($0)</p>" }
    }

    private func hint(_ text: String) -> Markup { "<span class=\"dim\">\(text)</span>" }

    private func box(_ name: String, _ label: String, _ isChecked: Bool, value: String = "on") -> Markup {
        """
        <label class="choice"><input type="checkbox" name="\(name)" value="\(value)"\(if: isChecked, " checked")>\(label)</label>
        """
    }

    private func row(_ id: String, _ label: String, _ content: Markup) -> Markup {
        "<div class=\"rule\"><label for=\"\(id)\">\(label)</label><div>\(content)</div></div>"
    }

    private func group(_ label: String, id: String, _ content: Markup) -> Markup {
        """
        <div class="rule" role="group" aria-labelledby="\(id)-label"><span id="\(id)-label">\(label)</span><div>\(content)</div></div>
        """
    }
}
