import Classroom
import Foundation
import Hummingbird
import LabFormat
import LabHosting
import Progress

/// The catalogue, its courses, joining, and personal links.
struct HomeRoutes: Sendable {
    let host: LabHost
    let labs: LabProvider
    let authenticator: Authenticator
    let forms: FormReader

    func add(to router: Router<SiteContext>) {
        router.get("/") { _, context in try await catalogue(context) }
        router.get("/courses/:id") { _, context in try await course(context.courseID, context.visitor.person) }
        router.post("/name") { request, _ in try await join(request) }
        router.get("/me/:token") { request, context in
            let token = context.parameters.get("token") ?? ""
            let (person, cookie) = try await authenticator.signIn(withLink: token, request: request)
            let memberships = try await authenticator.services.query { try $0.memberships(of: person) }
            let taught = memberships.first { $0.role > .learner }
            return Response.seeOther(taught.map { ClassAddress($0.labClass).path() } ?? "/", setting: cookie)
        }
    }

    private func catalogue(_ context: SiteContext) async throws -> Response {
        guard let person = context.knownVisitor?.person else { return .page(await joinPage()) }
        let page = try await host.pages.run(for: person.learner) { () throws(HostingError) in
            let overview = try CatalogueOverview(labs, learner: person.learner)
            return CataloguePage(overview: overview, learner: person.name).markup()
        }
        return .page(page)
    }

    private func course(_ id: String, _ person: Person) async throws -> Response {
        let page = try await host.pages.run(for: person.learner) { () throws(HostingError) -> String? in
            let overview = try CatalogueOverview(labs, learner: person.learner)
            guard let section = overview.sections.first(where: { $0.course?.id == id }), let course = section.course
            else { return nil }
            return CoursePage(course: course, section: section, overview: overview, learner: person.name).markup()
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

extension SiteContext {
    /// The course in a path such as `/courses/scale-out`.
    var courseID: String { parameters.get("id")?.removingPercentEncoding ?? "" }
}

extension SiteError {
    static func unknownCourse(_ id: String) -> SiteError { SiteError(.notFound, "There is no course \"\(id)\".") }
}
