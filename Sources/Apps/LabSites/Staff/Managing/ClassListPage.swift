import Classroom
import LabServer
import LabViews
import Storage
import Wording

/// The visitor's classes. An administrator also creates classes here, and sees the people who are in none.
struct ClassListPage {
    private typealias Action = ClassListForm.Action

    private let request: StaffRequest
    private let memberships: [Membership]

    init(_ request: StaffRequest) throws {
        self.request = request
        memberships = try request.classes.memberships(of: request.visitor).reversed()
    }

    static func frame(_ title: String, notice: Notice? = nil, _ content: Markup) -> String {
        let bar: Markup = "\(Logo.markup(showsName: true))<span class=\"end\"></span>"
        return ClassFrame.page(title, bar: bar, script: "managing.js", notice: notice, content)
    }

    func html(notice: Notice?) throws -> String {
        let isAdministrator = request.visitor.isAdministrator
        let sizes = try request.classes.sizes(of: memberships.filter { $0.role > .learner }.map(\.labClass.id))
        let cards: [Markup] = memberships.map { card($0, size: sizes[$0.labClass.id]) }
        let empty: Markup =
            isAdministrator
            ? "<p class=\"card empty\">There are no classes yet. Create the first one.</p>"
            : "<p class=\"card empty\">You are not in a class. <a href=\"\(url: "/join")\">Enter a join code</a></p>"
        let list: Markup = cards.isEmpty ? empty : "<ul class=\"class-cards\" role=\"list\">\(cards)</ul>"
        var body = list
        if isAdministrator {
            body = """
                <div class="columns">
                  <div class="stack">\(list)\(try withoutClass())</div>
                  <div class="stack">\(newClass)\(try administrators())</div>
                </div>
                """
        }
        let platforms: Markup = """
            <p class="buttons"><a class="button" href="\(url: PlatformsPage.path)">Learning platforms</a></p>
            """
        let head: Markup = "<div class=\"page-head\"><h1>Classes</h1>\(if: isAdministrator, platforms)</div>"
        return Self.frame("Classes", notice: notice, "\(head)\(body)")
    }

    /// Only staff see the size.
    private func card(_ membership: Membership, size: ClassSize?) -> Markup {
        let (labClass, address) = (membership.labClass, ClassAddress(membership.labClass))
        guard let size else {
            return
                "<li class=\"card box\"><h2><a href=\"\(url: "/")\">\(labClass.name)</a></h2><p class=\"dim\">Learner</p></li>"
        }
        let code: Markup = "Join code <b class=\"join-code\" translate=\"no\">\(labClass.code.description)</b>"
        let joining: Markup =
            labClass.isBeingDeleted ? "Partly deleted" : labClass.admission == .closed ? "Joining is closed" : code
        let instructors = size.instructors.isEmpty ? "" : ", taught by \(listed(size.instructors))"
        let appoint = address.path("people", [("role", Role.instructor.rawValue)]) + "#add"
        return """
            <li class="card box">
              <h2><a href="\(url: address.path())">\(labClass.name)</a></h2>
              <p>\(counted(size.learners, "learner"))\(instructors)</p>
              <p class="dim foot"><span>\(joining)</span>
                \(if: request.visitor.isAdministrator, "<a href=\"\(url: appoint)\">Appoint an instructor</a>")</p>
            </li>
            """
    }

    private var newClass: Markup {
        .box(
            "New class",
            """
            <form method="post" action="\(url: ClassAddress.list)">
              \(Markup.nameField(value: typedName(.create)))
              <input type="hidden" name="time-zone" data-browser-zone>
              \(Markup.submit(Action.create, "Create class", style: "main"))
            </form>
            """)
    }

    private func administrators() throws -> Markup {
        let all = try request.classes.administrators()
        let rows: [Markup] = all.map { person in
            let remove: Markup = .submit(Action.removeAdministrator, "Remove", style: "small danger")
            return row(person, "\(Markup.submit(Action.link, "New link", style: "small"))\(if: all.count > 1, remove)")
        }
        return .box(
            "Administrators",
            """
            <p class="dim">They create classes, appoint instructors and have access to every class.</p>
            <ul class="rows" role="list">\(rows)</ul>
            <form class="field-row" method="post" action="\(url: ClassAddress.list)">
              \(Markup.nameField("New administrator", value: typedName(.addAdministrator)))
              \(Markup.submit(Action.addAdministrator, "Add"))
            </form>
            """)
    }

    private func withoutClass() throws -> Markup? {
        let buttons: Markup = """
            \(Markup.submit(Action.export, "Export", style: "small"))
            \(Markup.submit(Action.delete, "Delete", style: "small danger"))
            """
        let rows: [Markup] = try request.classes.peopleWithoutClass().map { row($0, buttons) }
        if rows.isEmpty { return nil }
        return .box(
            "People without a class",
            """
            <p class="dim">Their work is still stored. You can add them to a class on its People page.</p>
            <ul class="rows" role="list">\(rows)</ul>
            """)
    }

    private func row(_ person: Person, _ buttons: Markup) -> Markup {
        """
        <li><span>\(person.name)\(if: person.id == request.visitor.id, " <span class=\"dim\">(you)</span>")</span>
          <form class="buttons" method="post" action="\(url: ClassAddress.list)">
            \(Markup.hidden("person", String(person.id)))\(buttons)
          </form>
        </li>
        """
    }

    private func typedName(_ action: Action) -> String {
        request.fields["do"] == action.rawValue ? request.fields["name"] ?? "" : ""
    }
}
