import Classroom
import HTTPTypes
import Hummingbird
import Progress

/// Finds out who has sent a request, and refuses it unless the route table allows it.
struct AccessMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    let authenticator: Authenticator

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let audience = context.endpointPath.flatMap({ RouteTable.audience(request.method, $0) }) else {
            throw SiteError(.notFound, "Page not found.")
        }
        var context = context
        context.siteURL = SiteURL(isSecure: false, authority: request.head.authority ?? "")
        if audience != .anonymous { context.knownVisitor = try await authenticator.visitor(of: request) }
        switch audience {
        case .anyone, .anonymous: break
        case .signedIn: context.knownVisitor = try await enrolled(context.visitor, context)
        case .member(let role): context.knownMembership = try await membership(context, atLeast: role)
        case .administrator: if try !context.visitor.person.isAdministrator { throw Self.refusal(.administrator) }
        }
        return try await next(request, context)
    }

    private func enrolled(_ visitor: Visitor, _ context: Context) async throws -> Visitor {
        guard !visitor.isOwner, let lab = context.labID else { return visitor }
        var visitor = visitor
        visitor.enrolment = try await authenticator.services.query { [person = visitor.person] in
            try $0.enrolment(of: person, lab: lab)
        }
        return visitor
    }

    /// Whether a class exists is only revealed to its members.
    private func membership(_ context: Context, atLeast role: Role) async throws -> Membership {
        let (person, id) = (try context.visitor.person, context.parameters.get("class", as: Int64.self))
        let memberships = try await authenticator.services.query { try $0.memberships(of: person) }
        guard let membership = memberships.first(where: { $0.labClass.id == id }) else { throw SiteError.unknownClass }
        guard membership.role >= role else { throw Self.refusal(role) }
        return membership
    }

    private static func refusal(_ role: Role) -> SiteError {
        SiteError(.forbidden, "This page requires the \(role.rawValue) role.")
    }
}
