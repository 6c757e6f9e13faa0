import Foundation
import Hummingbird
import LabFormat
import LabHosting

/// The catalogue, its courses, joining, and personal links.
struct HomeRoutes: Sendable {
    let host: LabHost
    let labs: LabProvider
    let authenticator: Authenticator
    let forms: FormReader

    func add(to router: Router<BasicRequestContext>) {
        router.get("/") { request, _ in try await catalogue(request) }
        router.get("/courses/:id") { request, context in try await course(context.courseID, request) }
        router.post("/name") { request, _ in try await join(request) }
        router.get("/me/:token") { request, context in
            let token = context.parameters.get("token") ?? ""
            return Response.seeOther("/", setting: try await authenticator.signIn(withToken: token, request: request))
        }
    }

    private func catalogue(_ request: Request) async throws -> Response {
        guard let learner = try await authenticator.learner(of: request) else { return .page(await joinPage()) }
        let page = try await host.pages.run(for: learner.name) { () throws(HostingError) in
            let overview = try CatalogueOverview(labs, learner: learner.name)
            return CataloguePage(overview: overview, learner: learner.name, personalLink: learner.personalLink).markup()
        }
        return learner.personalLink == nil ? .page(page) : .secretPage(page)
    }

    private func course(_ id: String, _ request: Request) async throws -> Response {
        guard let learner = try await authenticator.learner(of: request)?.name else { throw SiteError.notSignedIn }
        let page = try await host.pages.run(for: learner) { () throws(HostingError) -> String? in
            let overview = try CatalogueOverview(labs, learner: learner)
            guard let section = overview.sections.first(where: { $0.course?.id == id }), let course = section.course
            else { return nil }
            return CoursePage(course: course, section: section, overview: overview, learner: learner).markup()
        }
        guard let page else { throw SiteError.unknownCourse(id) }
        return .page(page)
    }

    private func join(_ request: Request) async throws -> Response {
        let name = try await forms.fields(of: request)["name"] ?? ""
        do {
            return .seeOther("/", setting: try await authenticator.join(name, request: request))
        } catch let error as SiteError {
            return .page(await joinPage(name: name, problem: error.message), status: error.status)
        }
    }

    private func joinPage(name: String = "", problem: String? = nil) async -> String {
        await host.pages.run(for: "") {
            let catalogue = labs.catalogue()
            let ids = catalogue.courses.flatMap { $0.labs.map(\.lab.name) } + catalogue.otherLabs
            let first = ids.first { catalogue.labs[$0] != nil }
            return JoinPage(isOwner: authenticator.isSingleUser, firstLab: first, name: name, problem: problem).markup()
        }
    }
}

extension BasicRequestContext {
    /// The course in a path such as `/courses/scale-out`.
    var courseID: String { parameters.get("id")?.removingPercentEncoding ?? "" }
}

extension SiteError {
    static func unknownCourse(_ id: String) -> SiteError { SiteError(.notFound, "There is no course \"\(id)\".") }
}
