import Hummingbird
import LabHosting

/// The catalogue, joining, and personal links.
struct HomeRoutes: Sendable {
    let host: LabHost
    let labs: LabProvider
    let authenticator: Authenticator
    let forms: FormReader

    func add(to router: Router<BasicRequestContext>) {
        router.get("/") { request, _ in try await catalogue(request) }
        router.post("/name") { request, _ in try await join(request) }
        router.get("/me/:token") { request, context in
            let token = context.parameters.get("token") ?? ""
            return Response.seeOther("/", setting: try await authenticator.signIn(withToken: token, request: request))
        }
    }

    private func catalogue(_ request: Request) async throws -> Response {
        guard let learner = try await authenticator.learner(of: request) else {
            return .page(JoinPage.markup(isOwner: authenticator.isSingleUser))
        }
        let page = try await host.pages.run(for: learner.name) { () throws(HostingError) in
            let overview = try CatalogueOverview(labs, learner: learner.name)
            return CataloguePage(overview: overview, learner: learner.name, personalLink: learner.personalLink).markup()
        }
        return .page(page)
    }

    private func join(_ request: Request) async throws -> Response {
        let name = try await forms.fields(of: request)["name"] ?? ""
        do {
            return .seeOther("/", setting: try await authenticator.join(name, request: request))
        } catch let error as SiteError {
            let page = JoinPage.markup(isOwner: authenticator.isSingleUser, name: name, problem: error.message)
            return .page(page, status: error.status)
        }
    }
}
