import Classroom
import HTTPTypes
import Hummingbird
import LabServer
import LabViews
import Storage

/// Gives a person who is already on the server a role in a class.
///
/// An instructor can create links for their learners, and could keep one. If such a link would now open more than that
/// instructor has access to, the person's links are replaced.
struct Appointment {
    let request: ClassRequest
    let person: Person
    /// Nil if the person is not in the class yet.
    let former: Role?
    let role: Role
    /// The path of the page with the form.
    let path: String

    private var classes: ClassStore { request.classes }

    func perform(_ action: some RawRepresentable<String>, notice: Change) throws -> Response {
        guard try needsNewLinks() else {
            try appoint()
            let isSelf = person.id == request.visitor.id
            return .seeOther(isSelf && role < .assistant ? ClassAddress.list : path, notice: notice)
        }
        guard try classes.mayManage(person, as: request.visitor) else { throw SiteError.sharedPerson }
        guard request.fields.isConfirmed else { return request.frame(.people).ask(confirmation(action.rawValue)) }
        try appoint()
        try classes.progress.revokeAccess(of: person.id)
        return try IssuedLink(for: person, request.staff).response(to: request, back: path)
    }

    private func appoint() throws {
        try classes.appoint(person, as: role, in: request.labClass.id, clock: request.now)
    }

    private func needsNewLinks() throws -> Bool {
        guard !person.isAdministrator, former.map({ $0 < role }) ?? true else { return false }
        return try classes.linksWouldEscalate(of: person.id, in: role == .administrator ? nil : request.labClass.id)
    }

    private func confirmation(_ action: String) -> Confirmation {
        Confirmation(
            title: "Make \(person.name) \(role == .learner ? "a" : "an") \(role.rawValue)?",
            details: """
                <p>Another instructor may have one of their personal links. They will be signed out, their links will
                  stop working, and you will get a new one to give them.</p>
                """,
            button: "Replace links and continue", action: path,
            fields: [("do", action), ("person", String(person.id)), ("role", role.rawValue)])
    }
}

extension SiteError {
    static let sharedPerson = SiteError(
        .forbidden, "This person also belongs to another class or is an instructor. Ask an administrator.")
}
