import Classroom
import Foundation
import HTTPTypes
import Hummingbird
import LabHosting
import Storage

/// Joining by name or with a join code.
struct JoinRoutes: Sendable {
    private let authenticator: Authenticator
    private var services: SiteServices { authenticator.services }

    static let path = "/join"
    /// Tells apart the browsers behind one address.
    private static let browserCookie = "shardlab-join"

    init(_ authenticator: Authenticator) {
        self.authenticator = authenticator
    }

    func add(to router: SiteRouter) {
        router.post("/name", for: .anyone) { try await joinByName($0, $1, as: nil) }
        guard !authenticator.isSingleUser else { return }
        router.get(Self.path, for: .anyone) { try await askForCode($0, $1) }
        router.post(Self.path, for: .signedIn) { try await joinByName($0, $1, as: $1.account.person) }
        router.get("\(Self.path)/:code", for: .anyone) { try await joinByCode(Self.code(in: $1), $0, $1) }
        router.post("\(Self.path)/:code", for: .anyone) { try await joinByCode(Self.code(in: $1), $0, $1) }
    }

    /// The first page of a visitor who is not signed in.
    func welcome(returningTo next: ReturnPath?, status: HTTPResponse.Status = .ok) async throws -> Response {
        var page = JoinPage(step: try await firstStep(openClasses()), next: next)
        page.isInterruption = status == .unauthorized
        page.hasPlatform = try await services.query { try !$0.platforms().isEmpty } && !authenticator.isSingleUser
        return await respond(page, status: status)
    }

    /// With several classes the code comes first, so that nobody joins an open class by mistake.
    private func firstStep(_ open: [LabClass], chosen: LabClass? = nil) async throws -> JoinPage.Step {
        if authenticator.isSingleUser { return .owner }
        guard try await services.query({ try $0.hasSeveralClasses() }) else {
            return open.isEmpty ? .code(openClasses: []) : .name(nil)
        }
        return chosen.map(JoinPage.Step.name) ?? .code(openClasses: open)
    }

    private func openClasses() async throws -> [LabClass] {
        try await services.query { try $0.openClasses() }
    }

    // MARK: By name

    private func joinByName(_ request: Request, _ context: SiteContext, as person: Person?) async throws -> Response {
        let (fields, open) = (try await services.forms.fields(of: request), try await openClasses())
        let name = person?.name ?? fields["name"] ?? ""
        let chosenID = fields["class"].flatMap { ClassID($0) } ?? open.first?.id
        let chosen = open.first { $0.id == chosenID }
        var page = JoinPage(step: try await firstStep(open, chosen: chosen), next: ReturnPath(in: fields))
        do {
            if authenticator.isSingleUser {
                let name = try Applicant.validName(name)
                try await services.query { try $0.progress.remember(name: $0.progress.knownName(name)) }
                return .seeOther(page.next.pathOrHome)
            }
            guard let labClass = chosen else {
                throw SiteError(.forbidden, "Enter the join code of your class.")
            }
            (page.text, page.chosenClass) = (name, labClass.id)
            let applicant = Applicant(person: person, name: name, hasCode: false, choice: Applicant.Choice(in: fields))
            return try await join(applicant, labClass, page, request, context)
        } catch let error as SiteError where person == nil {
            (page.problem, page.isNameTaken) = (error.message, error.status == .conflict)
            return await respond(page, status: error.status)
        }
    }

    // MARK: By code

    private static func code(in context: SiteContext) -> String {
        context.parameters.get("code")?.removingPercentEncoding ?? ""
    }

    private func askForCode(_ request: Request, _ context: SiteContext) async throws -> Response {
        if let text = request.query["code"] { return try await joinByCode(text, request, context) }
        let others = try await openClasses().filter { !Self.isMember(context, of: $0) }
        let next = ReturnPath(in: request.query)
        if context.knownVisitor == nil, let chosen = others.first(where: { String($0.id) == request.query["class"] }) {
            return await respond(JoinPage(step: .name(chosen), next: next))
        }
        return await respond(JoinPage(step: .code(openClasses: others), next: next, visitor: context.knownVisitor))
    }

    private static func isMember(_ context: SiteContext, of labClass: LabClass) -> Bool {
        context.knownAccount?.memberships.contains { $0.labClass.id == labClass.id } ?? false
    }

    private func joinByCode(_ text: String, _ request: Request, _ context: SiteContext) async throws -> Response {
        let fields = request.isReadOnly ? request.query : try await services.forms.fields(of: request)
        let (account, code) = (context.knownAccount, JoinCode(text))
        var page = JoinPage(step: .code(openClasses: []), next: ReturnPath(in: fields), visitor: context.knownVisitor)
        let knownBrowser = request.cookies[Self.browserCookie].map { String($0.value.prefix(32)) }
        let browser = knownBrowser ?? Token.random()
        let (limiter, address) = (authenticator.joinLimiter, context.clientAddress(of: request))
        let (found, isAdmitted) = try await services.query(for: context.anonymousOwner(of: request)) {
            classes -> (LabClass?, Bool) in
            let found: LabClass? = try classes.labClass(code: code)
            return (
                found,
                try limiter.admits(found?.code, browser: browser, address: address, hasCookie: knownBrowser != nil)
            )
        }
        guard isAdmitted, let labClass = found else {
            page.text = text
            var response = await refuseCode(page, isOverLimit: !isAdmitted)
            if !isAdmitted, knownBrowser == nil, let retry = Self.retryWithCookie(request) { response = retry }
            if knownBrowser == nil { response.setCookie(context.siteURL.cookie(Self.browserCookie, value: browser)) }
            return response
        }
        let isMember = Self.isMember(context, of: labClass)
        if isMember, !request.isReadOnly { return .seeOther(page.next.pathOrHome) }
        guard isMember || labClass.admission != .closed else {
            throw SiteError(
                .forbidden, "This class is closed to new learners. If you have joined it, open your personal link.")
        }
        page.step = isMember ? .member(labClass) : .invitation(labClass)
        if request.isReadOnly { return await respond(page) }
        page.text = account?.person.name ?? fields["name"] ?? ""
        let choice = Applicant.Choice(in: fields)
        do {
            let applicant = Applicant(person: account?.person, name: page.text, hasCode: true, choice: choice)
            return try await join(applicant, labClass, page, request, context)
        } catch let error as SiteError {
            (page.problem, page.isNameTaken) = (error.message, error.status == .conflict)
            return await respond(page, status: error.status)
        }
    }

    /// A redirect that makes a browser retry its request once, so that it sends the new cookie.
    private static func retryWithCookie(_ request: Request) -> Response? {
        guard request.headers[.accept]?.hasPrefix("text/html") == true, request.query["retry"] == nil,
            request.uri.path.hasPrefix(path)
        else { return nil }
        var response = Response.seeOther("\(request.uri.path)?retry=1&\(request.uri.query ?? "")")
        response.status = .temporaryRedirect
        return response
    }

    private func refuseCode(_ page: JoinPage, isOverLimit: Bool) async -> Response {
        var page = page
        page.problem =
            isOverLimit
            ? "Too many wrong codes. Wait a minute, then try again."
            : "No class has this code. Check it, or ask your instructor."
        var response = await respond(page, status: isOverLimit ? .tooManyRequests : .notFound)
        if isOverLimit { response.headers[.retryAfter] = "60" }
        return response
    }

    // MARK: Responses

    private func join(
        _ applicant: Applicant, _ labClass: LabClass, _ page: JoinPage, _ request: Request, _ context: SiteContext
    ) async throws -> Response {
        switch try await services.query(
            for: context.anonymousOwner(of: request), { try applicant.join(labClass, in: $0) })
        {
        case .joined(let session):
            var response = Response.seeOther(page.next.pathOrHome)
            guard let session else { return response }
            response.setCookie(SessionCookie.holding(session, context))
            if page.next != nil { response.setCookie(LinkReminder.cookie(context)) }
            return response
        case .undecided(let question):
            var page = page
            page.step = .roster(labClass, question)
            if case .identifier = applicant.choice {
                page.problem = "That does not match the roster. If you have joined before, open your personal link."
            }
            return await respond(page)
        }
    }

    private func respond(_ page: JoinPage, status: HTTPResponse.Status = .ok) async -> Response {
        let host = services.host
        let markup = await host.render(for: "") { () -> String in
            guard case .library(let labs) = host.source else { return page.markup(Catalogue()) }
            return page.markup(authenticator.isSingleUser ? labs.catalogue() : labs.catalogue().bundled)
        }
        // The page can contain a join code next to text reflected from its URL.
        var response = Response.secretPage(markup)
        response.status = status
        return response
    }
}
