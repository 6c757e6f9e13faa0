import Classroom
import Grading
import LabServer
import LabViews
import Storage
import Wording

/// The forms on a person's page. Only those that the visitor may use are shown.
struct PersonBoxes {
    private typealias Action = PersonForm.Action

    private let request: ClassRequest
    private let member: Member
    private let members: [Member]
    private let mayManage: Bool

    init(_ request: ClassRequest, member: Member) throws {
        self.request = request
        self.member = member
        members = try request.classes.members(of: request.labClass.id)
        mayManage = try request.classes.mayManage(member.person, as: request.visitor)
    }

    private var person: Person { member.person }
    private var path: String { request.address.person(person.id) }
    private var isVisitor: Bool { person.id == request.visitor.id }

    func markup() throws -> Markup {
        guard request.grantableRoles.contains(member.shownRole) else {
            let own: Markup = "Change your name and links on the <a href=\"\(url: "/account")\">Account</a> page."
            let other: Markup = "Only an administrator can change an \(member.shownRole.rawValue)."
            return .box("Details", "<p class=\"dim\">\(isVisitor ? own : other)</p>")
        }
        let details: Markup = "\(if: mayManage, rename)\(role)\(try rosterEntry())"
        return "\(Markup.box("Details", id: "details", details))\(try access())\(try data())"
    }

    private func form(_ field: Markup, _ action: Action, _ button: String) -> Markup {
        "<form class=\"field-row\" method=\"post\" action=\"\(url: path)\">\(field)\(Markup.submit(action, button))</form>"
    }

    private func select(_ label: String, name: String, _ options: [Markup], isRequired: Bool = false) -> Markup {
        """
        <label class="field"><span>\(label)</span>
          <select name="\(name)"\(if: isRequired, " required")>\(options)</select>
        </label>
        """
    }

    private var rename: Markup { form(.nameField(value: request.fields["name"] ?? person.name), .rename, "Rename") }

    private var role: Markup {
        let options: [Markup] = request.grantableRoles.map {
            .option($0.title, value: $0.rawValue, isSelected: $0 == member.shownRole)
        }
        return form(select("Role", name: "role", options), .role, "Change")
    }

    private func rosterEntry() throws -> Markup? {
        guard let stored = try ClassRoster(of: request, members: members), let match = stored.match(of: member),
            let roster = stored.roster
        else { return nil }
        func options(_ title: String, _ entries: [Roster.Entry]) -> Markup {
            let options: [Markup] = entries.map {
                .option($0.label, value: $0.key, isSelected: $0.key == member.rosterKey)
            }
            return entries.isEmpty ? "" : "<optgroup label=\"\(title)\">\(options)</optgroup>"
        }
        let absent = Set(stored.absent)
        let byName: String =
            member.rosterKey == nil
            ? match.entry.map { "\($0.label), by \(match == .chosen($0) ? "ID" : "name")" } ?? "No match"
            : "Match by name"
        let all: [Markup] = [
            .option(byName, value: ""),
            member.rosterKey == Roster.declined
                ? .option("Declined a similar name", value: Roster.declined, isSelected: true) : "",
            .option("Not on the roster", value: Roster.nobody, isSelected: match == .excluded || match == .dropped),
            options("Not joined", stored.absent),
            options(
                "Joined", roster.entries.filter { !absent.contains($0) && (!$0.isTestStudent || $0 == match.entry) }),
        ]
        return form(select("On the roster as", name: "entry", all), .match, "Save")
    }

    private func access() throws -> Markup {
        guard mayManage else {
            return .box(
                "Sign-in",
                """
                <p class="dim">They are also in a class where you cannot manage them. Ask an administrator for a new link, a
                  new name or a merge.</p>
                """)
        }
        let (links, sessions) = try request.classes.signIns(of: person.id, clock: request.now)
        let canRevoke = links + sessions > 0 && !isVisitor
        return .box(
            "Sign-in",
            """
            <p class="dim">\(counted(links, "personal link")), \(counted(sessions, "session"))</p>
            <form class="buttons" method="post" action="\(url: path)">
              \(Markup.submit(Action.link, "New link"))
              \(if: canRevoke, .submit(Action.revoke, "Revoke all", style: "danger"))
            </form>
            """)
    }

    private func data() throws -> Markup {
        let peers: [Person] = members.filter { $0.shownRole == member.shownRole }.labelledPeople.filter {
            $0.id != person.id
        }
        let choices: [Markup] = [Markup.option("Choose a person", value: "")] + Markup.options(peers)
        let merge = form(select("Joined twice? Merge into", name: "into", choices, isRequired: true), .merge, "Preview")
        let isOnlyHere = try !person.isAdministrator && request.classes.roles(of: person.id).count == 1
        return .box(
            "Data",
            """
            \(if: mayManage && !peers.isEmpty, merge)
            <form class="buttons" method="post" action="\(url: path)">
              <a class="button" href="\(url: path)/export">Export</a>
              \(Markup.submit(Action.remove, "Remove from class", style: "danger"))
              \(if: isOnlyHere, .submit(Action.delete, "Delete person and work", style: "danger"))
            </form>
            """)
    }
}
