import Classroom
import Foundation
import Grading
import LabServer
import LabViews
import Storage
import Wording

/// The members of a class, and how they compare with its roster.
struct PeoplePage {
    /// The values of the parameter `show`.
    enum View: String {
        case all, unmatched, absent
    }

    private let request: ClassRequest
    /// Sorted with staff first.
    private let members: [Member]
    private let roster: ClassRoster?
    private let activity: [PersonID: Int64]
    private let view: View
    private let search: String

    init(_ request: ClassRequest) throws {
        self.request = request
        let all = try request.classes.members(of: request.labClass.id)
        members = all.filter { $0.role > .learner } + all.filter { $0.role == .learner }
        roster = request.isInstructor ? try ClassRoster(of: request, members: all) : nil
        activity = try request.classes.lastActivity(in: request.labClass)
        view = roster == nil ? .all : request.fields["show"].flatMap(View.init(rawValue:)) ?? .all
        search = LearnerName.normalized(request.fields["q"] ?? "") ?? ""
    }

    private var path: String { request.address.path("people") }

    func html(notice: Notice?) throws -> String {
        let learners = members.count { $0.role == .learner }
        let staff = members.count > learners ? ", \(members.count - learners) staff" : ""
        var list: Markup = view == .absent ? absentTable : memberTable
        if learners == 0, !members.isEmpty, view == .all, search.isEmpty { list += empty(invitation) }
        var body: Markup = "<div class=\"stack\">\(toolbar)\(list)</div>"
        if request.isInstructor {
            let boxes = PeopleBoxes(request: request)
            body = """
                <div class="columns">\(body)<div class="stack">\(try boxes.adding())\(boxes.roster(roster))</div></div>
                """
        }
        return request.frame(.people).page(
            "People", notice: notice,
            """
            <div class="page-head"><h1>People</h1><p class="dim">\(counted(learners, "learner"))\(staff)</p></div>
            \(SecondAccount.notice(among: members, at: request.address))\(body)
            """)
    }

    private var toolbar: Markup? {
        if members.isEmpty && roster == nil { return nil }
        let views: Markup? = roster.map { roster in
            """
            <nav class="tabs" aria-label="Lists">
              \(link(.all, "Joined", members.count))
              \(link(.unmatched, "Not matched", members.count(where: roster.isUnmatched)))
              \(link(.absent, "Not joined", roster.absent.count))
            </nav>
            """
        }
        return """
            <div class="toolbar">
              \(views)
              <form class="buttons" action="\(url: path)" role="search">
                \(if: view != .all, .hidden("show", view.rawValue))
                <input type="search" name="q" value="\(search)" placeholder="Name" aria-label="Search by name">
                <button>Search</button>
              </form>
            </div>
            """
    }

    private func link(_ target: View, _ title: String, _ count: Int) -> Markup {
        let address = request.address.path("people", target == .all ? [] : [("show", target.rawValue)])
        return "<a href=\"\(url: address)\"\(if: target == view, " aria-current=\"true\"")>\(title) <b>\(count)</b></a>"
    }

    private func isFound(_ texts: String?...) -> Bool {
        search.isEmpty
            || texts.contains { $0?.range(of: search, options: [.caseInsensitive, .diacriticInsensitive]) != nil }
    }

    private func empty(_ text: Markup) -> Markup {
        let all = request.address.path("people", [("show", view.rawValue)])
        let noResult: Markup = "Nobody matches “\(search)”. <a href=\"\(url: all)\">Clear the search</a>"
        return "<p class=\"card empty\">\(search.isEmpty ? text : noResult)</p>"
    }

    private var memberTable: Markup {
        let shown = members.filter { member in
            (view == .all || roster?.isUnmatched(member) == true)
                && isFound(member.person.name, member.identifier, roster?.match(of: member)?.entry?.label)
        }
        guard !shown.isEmpty else {
            return empty(view == .all ? invitation : "Every learner is matched to the roster.")
        }
        let head: Markup = """
            <th scope="col">Name</th><th scope="col">Role</th>\(if: roster != nil, "<th scope=\"col\">Roster</th>")
            <th scope="col">Last activity</th>
            """
        return .sheet("Members", head: head, rows: shown.map(row))
    }

    private var invitation: Markup {
        guard request.labClass.admission != .closed else { return "This class has no learners, and joining is closed." }
        return """
            No learner has joined yet. They open <b>\(request.context.absoluteURL("/join"))</b> and enter the code <b
            class="join-code" translate="no">\(request.labClass.code.description)</b>
            """
    }

    private func row(_ member: Member) -> Markup {
        let person = member.person
        let cell: Markup? = roster.map { RosterCell(request: request, roster: $0, view: view).markup(member) }
        let last: String =
            activity[person.id].map { Elapsed.ago($0, now: request.now) }
            ?? (member.role == .learner ? "not started" : "")
        return """
            <tr><th scope="row"><a href="\(url: request.address.person(person.id))">\(person.name)</a>\(member.identifierNote)</th>
              <td>\(member.shownRole.markup)</td>\(cell)
              <td class="dim time">\(last)</td></tr>
            """
    }

    private var absentTable: Markup {
        let rows: [Markup] = (roster?.absent ?? []).filter { isFound($0.label) }.map { entry in
            """
            <tr><th scope="row">\(entry.displayName)</th><td class="dim">\(entry.identifiers.joined(separator: ", "))</td>
              <td class="number"><form method="post" action="\(url: path)">\(Markup.hidden("entry", entry.key))
                \(Markup.submit(PeopleForm.Action.addEntry, "Add with a link", style: "small"))</form></td></tr>
            """
        }
        guard !rows.isEmpty else { return empty("Everyone on the roster has joined.") }
        let head: Markup = """
            <th scope="col">Name</th><th scope="col">On the roster as</th>
            <th scope="col"><span class="visually-hidden">Add</span></th>
            """
        return .sheet("Not joined", head: head, rows: rows)
    }
}

extension Member {
    /// Follows the name.
    var identifierNote: Markup? { identifier.map { " <bdi class=\"identifier\">\($0)</bdi>" } }
}

extension Role {
    var title: String { capitalised(rawValue) }

    /// The role's title, highlighted for staff.
    fileprivate var markup: Markup { "<span class=\"\(self == .learner ? "dim" : "tag on")\">\(title)</span>" }
}
