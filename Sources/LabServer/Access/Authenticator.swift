import Classroom
import HTTPTypes
import Hummingbird
import LabEngine
import Progress

/// Finds out whose request it is, and starts sessions.
///
/// A single-user site takes the name that was entered at a terminal, or asks for it once. Other sites identify people by
/// the token of a session, which the browser stores in a cookie.
///
/// Its functions use untyped throws, because typed ones crash the optimiser of Swift 6.3 in their callers.
final class Authenticator: Sendable {
    let isSingleUser: Bool
    let services: SiteServices

    init(_ access: LabSite.Access, services: SiteServices) {
        isSingleUser = access == .owner
        self.services = services
    }

    /// Nil for a visitor who is not signed in.
    func visitor(of request: Request) async throws -> Visitor? {
        let token = request.cookies[Self.cookieName(for: request)]?.value
        let person = try await services.query { [isSingleUser] classes -> Person? in
            if isSingleUser { return try Self.owner(in: classes.progress) }
            return try token.flatMap { try classes.progress.person(withCookie: $0, clock: PersistedSession.now()) }
        }
        return person.map { Visitor(person: $0, isOwner: isSingleUser) }
    }

    /// Starts a session with a personal link.
    func signIn(withLink token: String, request: Request) async throws -> (person: Person, cookie: Cookie) {
        guard !isSingleUser, let person = try await services.query({ try $0.progress.person(withLink: token) }) else {
            throw SiteError(.notFound, "This link is not valid. Copy the full link, or ask your instructor for it.")
        }
        return (person, try await startSession(for: person, request: request))
    }

    /// Registers a name. Returns the cookie that identifies the new learner, if the site uses one.
    func join(_ text: String, request: Request) async throws -> Cookie? {
        guard let name = LearnerName.normalized(text) else {
            throw SiteError(.badRequest, "Enter a name of 1 to \(LearnerName.maxLength) characters.")
        }
        if isSingleUser {
            try await services.query { try $0.progress.remember(name: $0.progress.knownName(name)) }
            return nil
        }
        let person = try await services.query { classes -> Person? in
            guard let open = try classes.classes().first(where: { $0.admission == .open }) else {
                throw SiteError(.forbidden, "Enter the join code of your class.")
            }
            return try classes.addMember(named: name, to: open.id, clock: PersistedSession.now())
        }
        guard let person else {
            throw SiteError(
                .conflict,
                "The name \(name) is already taken. If that is you, open your personal link or ask your instructor for it. Otherwise, add your last name."
            )
        }
        return try await startSession(for: person, request: request)
    }

    private func startSession(for person: Person, request: Request) async throws -> Cookie {
        let token = try await services.query {
            try $0.progress.startSession(for: person.id, clock: PersistedSession.now())
        }
        return Cookie(
            name: Self.cookieName(for: request), value: token, maxAge: Int(ProgressStore.sessionSeconds), path: "/",
            sameSite: .lax)
    }

    private static func owner(in store: ProgressStore) throws -> Person? {
        guard let name = try store.rememberedName() else { return try store.person(learner: SessionIdentity.unnamed) }
        return try store.person(learner: name) ?? store.addedPerson(learner: name, clock: PersistedSession.now())
    }

    /// Browsers send a cookie to all ports of a host, so its name includes the port.
    private static func cookieName(for request: Request) -> String {
        let port = request.head.authority?.split(separator: ":").last.flatMap { Int($0) } ?? 80
        return "shardlab-\(port)"
    }
}
