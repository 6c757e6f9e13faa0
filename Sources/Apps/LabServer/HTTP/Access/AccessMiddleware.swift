import Classroom
import HTTPTypes
import Hummingbird
import Storage

/// Authenticates a request, and refuses it unless the sender is in its route's audience.
struct AccessMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    let authenticator: Authenticator

    private static let notFound = SiteError(.notFound, "Page not found.")
    private static let hiddenLab = SiteError(.notFound, "There is no such lab, or it has not been assigned yet.")

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let rule = context.rule(for: request) else { throw Self.notFound }
        var context = context
        context.trustedProxies = authenticator.trustedProxies
        guard rule.audience != .anonymous else {
            guard let lab = context.labID else { return try await next(request, context) }
            // A thumbnail shows its lab's solved state.
            if let account = try await authenticator.account(of: request, context) {
                let grant = try await authenticator.grant(
                    for: visitor(account, request), account, lab: lab, classID: nil)
                if grant.isHidden { throw Self.hiddenLab }
                context.packs = grant.packs
                if grant.access.hidesThumbnail(now: WallTime.now()) {
                    return ScenePicture.neutral.response(to: request, cacheControl: "no-store")
                }
            } else if await !authenticator.isPublic(lab) {
                throw Self.hiddenLab
            } else if try await authenticator.examLocks(on: lab).contains(where: { $0.period.contains(WallTime.now()) })
            {
                return ScenePicture.neutral.response(to: request, cacheControl: "no-store")
            }
            return try await next(request, context)
        }
        context.knownAccount = try await authenticator.account(of: request, context)
        context.knownVisitor = context.knownAccount.map { visitor($0, request) }
        switch rule.audience {
        case .server: throw Self.notFound
        case .anyone, .anonymous: break
        case .signedIn:
            if context.knownVisitor == nil, request.isReadOnly, let path = ReturnPath(request.head.path) {
                return try await JoinRoutes(authenticator).welcome(returningTo: path, status: .unauthorized)
            }
            let grant = try await authenticator.grant(
                for: context.visitor, context.account, lab: context.labID, classID: LabAddress.classID(in: request))
            if let exam = grant.unstartedExam, request.isReadOnly, !request.isFetched { return .seeOther(exam.path) }
            if grant.isHidden { throw Self.hiddenLab }
            context.knownVisitor?.access = grant.access
            (context.packs, context.classChoices) = (grant.packs, grant.choices)
        case .member(let role):
            let membership = try membership(context, atLeast: role)
            if membership.labClass.ended != nil, !rule.worksAfterEnd { throw SiteError.classHasEnded }
            context.knownMembership = membership
            await authenticator.joinLimiter.expect(
                membership.labClass.code, from: context.clientAddress(of: request), using: authenticator.services)
            context.packs =
                try await authenticator.schedule(of: membership.labClass, revision: membership.scheduleRevision).packs
                .map { [$0] } ?? []
        case .administrator: if try !context.visitor.person.isAdministrator { throw Self.refusal(.administrator) }
        }
        return try await next(request, context)
    }

    private func visitor(_ account: Account, _ request: Request) -> Visitor {
        Visitor(
            person: account.person, isOwner: authenticator.isSingleUser,
            learnerView: LearnerView(request, memberships: account.memberships),
            needsLinkReminder: account.link != nil && LinkReminder.isDue(request))
    }

    /// Whether a class exists is only revealed to its members.
    private func membership(_ context: Context, atLeast role: Role) throws -> Membership {
        let id = context.parameters.get("class", as: ClassID.self)
        guard let membership = try context.account.memberships.first(where: { $0.labClass.id == id }) else {
            throw SiteError.unknownClass
        }
        guard membership.role >= role else { throw Self.refusal(role) }
        return membership
    }

    private static func refusal(_ role: Role) -> SiteError {
        SiteError(.forbidden, "This page requires the \(role.rawValue) role.")
    }
}

extension Request {
    var isReadOnly: Bool { method == .get || method == .head }
}
