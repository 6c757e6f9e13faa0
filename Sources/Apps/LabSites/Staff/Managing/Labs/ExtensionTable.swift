import Classroom
import LabHosting
import LabServer
import LabViews
import Storage

/// The extensions of some people. Instructors can remove each.
struct ExtensionTable {
    private let request: ClassRequest
    private let schedule: Schedule
    private let dates: ClassDate

    init(_ request: ClassRequest, schedule: Schedule) {
        (self.request, self.schedule, dates) = (request, schedule, request.dates)
    }

    /// Nil if they have none.
    ///
    /// - Parameter showsNames: False on a person's page, to which the form then returns.
    func markup(of people: [Person], showsNames: Bool) -> Markup? {
        let labs = Set(people.flatMap { schedule.extensions[$0.id, default: [:]].keys })
        if labs.isEmpty { return nil }
        let titles = Dictionary(uniqueKeysWithValues: labs.map { ($0, request.catalogue.title(ofLab: $0)) })
        let rows: [Markup] = people.flatMap { person -> [Markup] in
            schedule.extensions[person.id, default: [:]].sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map {
                row(person, lab: $0.key, title: titles[$0.key] ?? $0.key, due: $0.value, showsName: showsNames)
            }
        }
        let head: Markup = """
            \(if: showsNames, "<th scope=\"col\">Learner</th>")<th scope="col">Lab</th><th scope="col">Extended until</th>
            \(if: request.isInstructor, "<th scope=\"col\"><span class=\"visually-hidden\">Remove</span></th>")
            """
        return """
            <form method="post" action="\(url: request.address.path("extensions"))">
              \(ExtensionsForm.storedValues(schedule).markup())
              \(Decision.previewField)\(Markup.hidden("do", ExtensionsForm.Action.remove.rawValue))\(if: !showsNames, .hidden("back", "person"))
              \(Markup.sheet("Extensions", head: head, rows: rows))
            </form>
            """
    }

    private func row(_ person: Person, lab: String, title: String, due: Int64, showsName: Bool) -> Markup {
        let name: Markup =
            "<th scope=\"row\"><a href=\"\(url: request.address.person(person.id))\">\(person.name)</a></th>"
        let isVoid: Bool = schedule.deadlines[lab].map { $0 >= due } ?? true
        let remove: Markup = """
            <td class="number"><button class="small" name="extension" value="\(person.id) \(lab)"\(request.disabledAfterEnd)>Remove</button></td>
            """
        return """
            <tr>\(if: showsName, name)<td>\(title)</td>
              <td class="time">\(dates.text(due))\(if: isVoid, " <span class=\"tag\">No effect</span>")</td>
              \(if: request.isInstructor, remove)</tr>
            """
    }
}
