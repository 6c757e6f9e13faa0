import Classroom
import LabHosting
import LabServer
import LabViews
import Storage

/// The extensions of a class, and the form that gives one to any number of learners.
struct ExtensionsPage {
    private let request: ClassRequest
    private let schedule: Schedule
    private let learners: [Person]

    init(_ request: ClassRequest) throws {
        self.request = request
        schedule = try request.classes.schedule(of: request.labClass)
        learners = try request.classes.members(of: request.labClass.id).filter { $0.role == .learner }.labelledPeople
    }

    func html(notice: Notice?) -> String {
        let labs = request.address.path("labs")
        let table = ExtensionTable(request, schedule: schedule).markup(of: learners, showsNames: true)
        let reason: Markup =
            if schedule.homeworkDeadlines.isEmpty {
                "No lab has a due date to extend. <a href=\"\(url: labs)\">Set due dates</a>"
            } else if learners.isEmpty {
                "Nobody has joined yet."
            } else {
                "Nobody has an extension."
            }
        var body: Markup = table ?? "<p class=\"card empty\">\(reason)</p>"
        if !schedule.homeworkDeadlines.isEmpty && !learners.isEmpty && request.labClass.ended == nil {
            body = "<div class=\"columns\">\(body)\(form)</div>"
        }
        return request.frame(.labs).page(
            "Extensions", script: "managing.js", notice: notice,
            """
            <div class="page-head"><a class="crumb" href="\(url: labs)">Assignments</a><h1>Extensions</h1></div>
            \(body)
            """)
    }

    private var form: Markup {
        let fields: FormFields = request.fields
        let dates = request.dates
        let labs: [Markup] = schedule.homeworkDeadlines.sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map {
            lab, due in
            let title = "\(request.catalogue.title(ofLab: lab)) (\(dates.text(due)))"
            return .option(title, value: lab, isSelected: fields["lab"] == lab)
        }
        return .box(
            "Give an extension",
            """
            <form method="post" action="\(url: request.address.path("extensions"))">
              \(Decision.previewField)\(ExtensionsForm.storedValues(schedule).markup())
              <fieldset><legend>Learners</legend><div class="picker">\(people)</div></fieldset>
              <label class="field"><span>Lab</span>
                <select name="lab">\(Markup.option("All homework with a due date", value: ""))\(labs)</select>
              </label>
              <label class="field"><span>Extra days</span>
                <input type="number" name="days" value="\(fields["days"] ?? "")" min="1" max="\(ExtensionsForm.maxDays)">
              </label>
              <label class="field"><span>Or a new due date <span class="dim">\(request.labClass.timeZone)</span></span>
                \(DeadlineField.markup(name: "due", value: fields["due"] ?? "", label: "Or a new due date"))
              </label>
              \(Markup.submit(ExtensionsForm.Action.extend, "Extend", style: "main"))
            </form>
            """)
    }

    /// The learners' checkboxes, with those that are already chosen first.
    private var people: [Markup] {
        let chosen = Set(request.fields.all("person").compactMap { PersonID($0) })
        let sorted: [Person] = learners.filter { chosen.contains($0.id) } + learners.filter { !chosen.contains($0.id) }
        return sorted.map { person in
            """
            <label class="choice"><input type="checkbox" name="person"
              value="\(person.id)"\(if: chosen.contains(person.id), " checked")>\(person.name)</label>
            """
        }
    }
}
