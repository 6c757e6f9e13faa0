import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LabServer
import LabViews
import Storage

/// The forms of the list of people.
struct PeopleForm {
    enum Action: String, CaseIterable {
        case add, match
        case addEntry = "add-entry"
        case addExisting = "add-existing"
        case removeRoster = "remove-roster"
    }

    let request: ClassRequest

    private var classes: ClassStore { request.classes }
    private var classID: ClassID { request.labClass.id }
    private var path: String { request.address.path("people") }

    func perform() throws -> Response {
        switch try request.staff.action(Action.self) {
        case .add:
            let person = try add(named: request.staff.name(), as: request.grantedRole())
            return try IssuedLink(for: person, request.staff).response(to: request, back: path)
        case .addEntry: return try addEntry()
        case .addExisting: return try addExisting()
        case .match:
            try classes.chooseRosterKey(
                request.rosterEntry().key, for: request.member(request.staff.id("person")).person.id, in: classID)
            return .seeOther(list(request.fields["show"].flatMap(PeoplePage.View.init)), notice: Change.matched)
        case .removeRoster: return try removeRoster()
        }
    }

    private func add(named name: String, as role: Role) throws -> Person {
        guard let person = try classes.addMember(named: name, role: role, to: classID, clock: request.now) else {
            throw SiteError(.conflict, "The name \(name) is already taken in this class.")
        }
        return person
    }

    private func addEntry() throws -> Response {
        let entry = try request.rosterEntry()
        let members = try classes.members(of: classID)
        guard try ClassRoster(of: request, members: members)?.absent.contains(entry) == true else {
            throw SiteError(.conflict, "\(entry.displayName) has already joined.")
        }
        guard let person = try classes.addLearner(entry, to: classID, clock: request.now) else {
            throw SiteError(.conflict, "The name of this roster entry is taken or not valid.")
        }
        return try IssuedLink(for: person, request.staff).response(to: request, back: list(.absent))
    }

    private func addExisting() throws -> Response {
        guard request.visitor.isAdministrator else {
            throw SiteError(.forbidden, "Only an administrator can add people from outside the class.")
        }
        let id: PersonID? = request.staff.id("person")
        let candidates: [Person] = try classes.staff(outside: classID) + classes.peopleWithoutClass()
        guard let person = candidates.first(where: { $0.id == id }) else {
            throw SiteError(.notFound, "This person is no longer in the list.")
        }
        // Being added to a class does not revoke administrator access.
        let role: Role = person.isAdministrator ? .administrator : try request.grantedRole()
        let appointment = Appointment(request: request, person: person, former: nil, role: role, path: path)
        return try appointment.perform(Action.addExisting, notice: .added)
    }

    private func removeRoster() throws -> Response {
        guard request.fields.isConfirmed else {
            return request.frame(.people).ask(
                Confirmation(
                    title: "Remove the roster?",
                    details:
                        "<p>The file and the matches that you confirmed are deleted. People and their work stay.</p>",
                    button: "Remove roster", action: path, fields: [("do", Action.removeRoster.rawValue)]))
        }
        try classes.eraseRoster(of: classID)
        return .seeOther(path, notice: Change.rosterRemoved)
    }

    private func list(_ view: PeoplePage.View?) -> String {
        request.address.path("people", [("show", (view ?? .all).rawValue)])
    }
}

extension ClassRequest {
    /// The entry of the roster whose key is in the field `entry`.
    func rosterEntry() throws -> Roster.Entry {
        let roster: Roster? = try IndexedRoster.of(labClass.id, in: staff.classes)?.roster
        guard let entry = roster?.entry(key: staff.fields["entry"] ?? "") else {
            throw SiteError(.conflict, "This entry is no longer on the roster.")
        }
        return entry
    }
}
