import Classroom
import Foundation
import HTTPTypes
import Hummingbird
import LabHosting
import Progress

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

    func add(to router: Router<SiteContext>) {
        router.post("/name") { try await joinByName($0, $1, as: nil) }
        guard !authenticator.isSingleUser else { return }
        router.get("\(Self.path)") { try await askForCode($0, $1) }
        router.post("\(Self.path)") { try await joinByName($0, $1, as: $1.account.person) }
        router.get("\(Self.path)/:code") { try await joinByCode(Self.code(in: $1), $0, $1) }
        router.post("\(Self.path)/:code") { try await joinByCode(Self.code(in: $1), $0, $1) }
    }

    /// The first page of a visitor who is not signed in.
    func welcome(returningTo next: ReturnPath?, status: HTTPResponse.Status = .ok) async throws -> Response {
        var page = JoinPage(step: try await firstStep(), next: next)
        page.isInterruption = status == .unauthorized
        return await respond(page, status: status)
    }

    private func firstStep() async throws -> JoinPage.Step {
        if authenticator.isSingleUser { return .owner }
        let classes = try await openClasses()
        return classes.isEmpty ? .code(openClasses: []) : .name(openClasses: classes)
    }

    private func openClasses() async throws -> [LabClass] {
        try await services.query { try $0.classes().filter { $0.admission == .open } }
    }

    // MARK: By name

    private func joinByName(_ request: Request, _ context: SiteContext, as person: Person?) async throws -> Response {
        let fields = try await services.forms.fields(of: request)
        let step = try await firstStep()
        var page = JoinPage(step: step, next: ReturnPath(in: fields), text: fields["name"] ?? "")
        do {
            guard case .name(let classes) = step else { return try await joinWithoutClass(page) }
            let id = fields["class"].flatMap { Int64($0) }
            guard let labClass = classes.first(where: { $0.id == id ?? $0.id }) else { throw Self.codeRequired }
            let applicant = Applicant(person: person, name: person?.name ?? page.text, hasCode: false, choice: nil)
            return try await join(applicant, labClass, page, request, context)
        } catch let error as SiteError where person == nil {
            if case .code = step { page.text = "" }
            page.problem = error.message
            return await respond(page, status: error.status)
        }
    }

    private static let codeRequired = SiteError(.forbidden, "Enter the join code of your class.")

    private func joinWithoutClass(_ page: JoinPage) async throws -> Response {
        guard authenticator.isSingleUser else { throw Self.codeRequired }
        let name = try Applicant.validName(page.text)
        try await authenticator.change { try $0.progress.remember(name: $0.progress.knownName(name)) }
        return .seeOther(page.next.pathOrHome)
    }

    // MARK: By code

    private static func code(in context: SiteContext) -> String {
        context.parameters.get("code")?.removingPercentEncoding ?? ""
    }

    private func askForCode(_ request: Request, _ context: SiteContext) async throws -> Response {
        if let text = request.query["code"] { return try await joinByCode(text, request, context) }
        let joined = Set((context.knownAccount?.memberships ?? []).map(\.labClass.id))
        let others = try await openClasses().filter { !joined.contains($0.id) }
        let next = ReturnPath(in: request.query)
        return await respond(JoinPage(step: .code(openClasses: others), next: next, visitor: context.knownVisitor))
    }

    private func joinByCode(_ text: String, _ request: Request, _ context: SiteContext) async throws -> Response {
        let fields = request.isReadOnly ? request.query : try await services.forms.fields(of: request)
        let (account, code) = (context.knownAccount, JoinCode(text))
        var page = JoinPage(step: .code(openClasses: []), next: ReturnPath(in: fields), visitor: context.knownVisitor)
        let found = try await services.query { try $0.labClass(code: code) }
        let knownBrowser = request.cookies[Self.browserCookie].map { String($0.value.prefix(32)) }
        let browser = knownBrowser ?? Token.random()
        let isAdmitted = authenticator.joinLimiter.admits(
            found?.code, browser: browser, address: context.clientAddress(of: request))
        guard isAdmitted, let labClass = found else {
            page.text = text
            var response = await refuseCode(page, isOverLimit: !isAdmitted)
            if knownBrowser == nil { response.setCookie(context.siteURL.cookie(Self.browserCookie, value: browser)) }
            return response
        }
        let isMember = account?.memberships.contains { $0.labClass.id == labClass.id } ?? false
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
            page.problem = error.message
            return await respond(page, status: error.status)
        }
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
        switch try await services.query({ try applicant.join(labClass, in: $0) }) {
        case .joined(let session):
            // Also for a newcomer: the cookie of a deleted learner with the same name must not open their work.
            authenticator.clearCache()
            return .seeOther(page.next.pathOrHome, setting: session.map { SessionCookie.holding($0, request, context) })
        case .unlisted(let candidates):
            var page = page
            page.step = .roster(labClass, candidates)
            return await respond(page)
        }
    }

    private func respond(_ page: JoinPage, status: HTTPResponse.Status = .ok) async -> Response {
        let host = services.host
        let markup = await host.pages.run(for: "") { () -> String in
            guard case .library(let labs) = host.source else { return page.markup(Catalogue()) }
            return page.markup(labs.catalogue())
        }
        // The page can hold a join code next to text from its address.
        var response = Response.secretPage(markup)
        response.status = status
        return response
    }
}
