import Classroom
import LabEngine
import LabFormat
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// The labs of the server by course, to choose from and give deadlines.
struct LabsPage {
    private let request: ClassRequest
    private let schedule: Schedule
    private let groups: [LabGroup]
    private let packs: PackList
    /// The rejected form, whose values are shown again.
    private let sent: FormFields?

    init(_ request: ClassRequest) throws {
        self.request = request
        schedule = try request.classes.schedule(of: request.labClass)
        groups = LabGroup.all(in: request.catalogue, outsideExamsOf: schedule)
        packs = try PackList(request)
        sent = request.fields["do"] == LabsForm.Action.save.rawValue ? request.fields : nil
    }

    func html(notice: Notice?) -> String {
        let labs = request.catalogue.orderedLabs.filter {
            schedule.assignments[$0].map { !$0.isExam } ?? (request.catalogue.labs[$0]?.isPuzzle != true)
        }
        let extensions: Int = schedule.extensions.values.reduce(0) { $0 + $1.count }
        let selection = "\(labs.count(where: schedule.contains)) of \(counted(labs.count, "lab"))"
        let minutes = labs.filter(schedule.contains).reduce(0) { $0 + (request.catalogue.labs[$1]?.minutes ?? 0) }
        let form: Markup = """
            <form class="stack" id="labs" method="post" action="\(url: request.address.path("labs"))"><fieldset class="whole-form"\(request.disabledAfterEnd)>
              \(Decision.previewField)\(LabsForm.storedValues(schedule, request).markup(refused: sent))\(groups.map(table))
              <div class="save-bar card">
                <p id="total-minutes" role="status"><b>\(minutes) min</b> selected</p>
                <p class="dim">Times are in \(request.labClass.timeZone). Newly selected labs use the Homework preset.</p>
                \(Markup.submit(LabsForm.Action.save, "Save", style: "main"))
              </div>
            </fieldset></form>
            """
        return request.frame(.labs).page(
            "Assignments", script: "managing.js", notice: notice,
            """
            <div class="page-head"><h1>Assignments</h1><p class="dim">\(selection)</p>
              <p class="buttons"><a class="button" href="\(url: request.address.path(ClassAddress.bulkRulesPart))">Set rules for several labs</a>
                <a class="button" href="\(url: request.address.path(ExamRequest.newPart))">New exam</a>
                <a class="button" href="\(url: request.address.path("extensions"))">
                Extensions\(if: extensions > 0, " (\(extensions))")</a></p>
            </div>
            \(TimeZoneChoice.offer(for: request.labClass, on: .labs))
            \(exams)\(packs.markup)
            \(labs.isEmpty ? "<p class=\"card empty\">This server has no labs.</p>" : form)
            """)
    }

    private var exams: Markup? {
        let rows = schedule.orderedExams.map { exam -> Markup in
            let title = request.catalogue.title(of: exam.id, in: schedule)
            let labs = schedule.labs(in: exam.id).map(request.catalogue.title(ofLab:))
            return """
                <li><span><a href="\(url: request.address.exam(exam))"><bdi>\(title)</bdi></a> <span class="dim">\(listed(labs))</span></span>
                  <span class="dim">\(schedule.rules(of: exam.id)?.opens.map(request.dates.text) ?? "")</span>
                  <a class="rules-link" href="\(url: request.address.exam(exam, ExamRequest.rulesPart))" aria-label="Edit \(title)">Edit</a></li>
                """
        }
        guard !rows.isEmpty else { return nil }
        return
            "<section class=\"card lab-group\" id=\"exams\"><div class=\"group-head\"><h2>Exams</h2></div><ul role=\"list\">\(rows)</ul></section>"
    }

    private func table(_ group: LabGroup) -> Markup {
        let field = DeadlineField.markup(
            name: group.field, value: sent?[group.field] ?? "", label: "One due date for all of \(group.title)")
        return """
            <section class="card lab-group" data-course="\(group.course ?? "")">
              <div class="group-head"><h2>\(group.title)</h2>
                <label class="due"><span class="dim">One due date for all</span>\(field)</label>
              </div>
              <ul role="list">\(group.labs.map { row($0, in: group) })</ul>
            </section>
            """
    }

    /// A lab that is in several courses has its controls in the first one.
    private func row(_ id: String, in group: LabGroup) -> Markup {
        let title = request.catalogue.title(ofLab: id)
        let owner = groups.owner(of: id, in: schedule)
        if let first = groups.listing(id).first, first.field != group.field {
            let date = schedule.deadlines[id].map { "Due \(request.dates.text($0))" } ?? "No due date"
            return """
                <li data-lab="\(id)"><span class="repeated">\(title)</span><span class="dim">Set under \(first.title)</span>
                  <span class="repeated-date">\(schedule.contains(id) ? date : "Not selected")</span></li>
                """
        }
        let courseField = LabGroup.courseField(ofLab: id)
        let course: Markup = """
            \(Markup.hidden(courseField, sent?[courseField] ?? owner?.course ?? ""))
            \(owner.map { "\(if: $0.field != group.field, "<span class=\"tag\">assigned with \($0.title)</span>")" })
            """
        let facts: String =
            request.catalogue.labs[id].map { lab in
                "\(lab.minutes) min, \(counted(lab.classPoints, "point"))"
            } ?? ""
        let rules: Assignment? = schedule.assignment(of: id)
        let isModified: Bool =
            request.catalogue.labs[id].flatMap { rules?.deviations(for: $0, courses: request.catalogue.courses) }?
            .isEmpty == false
        let isHidden = !schedule.contains(id) && !request.catalogue.bundledLabs.contains(id)
        let tag: Markup? =
            isHidden
            ? "<span class=\"tag\">hidden</span>" : isModified ? "<span class=\"tag\">modified rules</span>" : nil
        let link = rules.map { "\($0.preset.title) rules" } ?? "Rules"
        let name = LabGroup.field(ofLab: id)
        let isTicked: Bool = sent?.all("lab").contains(id) ?? schedule.contains(id)
        let value: String = sent?[name] ?? schedule.deadlines[id].map(request.dates.fieldValue) ?? ""
        return """
            <li data-lab="\(id)" data-minutes="\(request.catalogue.labs[id]?.minutes ?? 0)"\(if: request.catalogue.labs[id]?.isPuzzle == true, " data-puzzle")>
              <label class="choice"><input type="checkbox" name="lab" value="\(id)"\(if: isTicked, " checked")>\(title)</label>
              \(if: groups.listing(id).count > 1, course)\(tag)<span class="dim">\(facts)</span>
              \(DeadlineField.markup(name: name, value: value, label: "Due date of \(title)"))
              <a class="rules-link" href="\(url: request.address.rules(of: id))" aria-label="\(link) of \(title)">\(link)</a>
              <p class="about dim">\(request.catalogue.labs[id].map { ListedLab(linking: $0).description })
                <a href="\(url: request.address.guide(to: id))" aria-label="Guide to \(title)">Guide</a></p>
            </li>
            """
    }
}
