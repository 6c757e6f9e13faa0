import Classroom
import Foundation
import Hummingbird
import LabFormat
import LabHosting
import Storage

/// The catalogue and its courses, and signing in and out.
struct HomeRoutes: Sendable {
    let host: LabHost
    let labs: LabProvider
    let authenticator: Authenticator

    func add(to router: SiteRouter) {
        router.get("/", for: .anyone) { try await catalogue($0, $1) }
        router.get("/courses/:id/\(CheatSheetPage.part)", for: .signedIn) { _, context in
            try await course(context, isSheet: true)
        }
        router.get("/courses/:id", for: .signedIn) { _, context in try await course(context) }
        JoinRoutes(authenticator).add(to: router)
        AccountRoutes(authenticator: authenticator).add(to: router)
    }

    private func catalogue(_ request: Request, _ context: SiteContext) async throws -> Response {
        guard let visitor = context.knownVisitor else {
            return try await JoinRoutes(authenticator).welcome(returningTo: ReturnPath(in: request.query))
        }
        let memberships = try context.account.memberships.filter(visitor.follows)
        // The staff often show this page on a projector.
        let ownLink = visitor.learnerView == nil ? context.personalLink : nil
        let query = String((request.query["q"] ?? "").unicodeScalars.prefix(CataloguePage.maxQueryLength))
        return try await respond(to: context) { overview in
            let link = overview.isNewcomer ? ownLink : nil
            let page = CataloguePage(
                overview: overview, visitor: visitor, memberships: memberships, personalLink: link, query: query)
            return link == nil ? .page(page.markup()) : .secretPage(page.markup())
        }
    }

    private func course(_ context: SiteContext, isSheet: Bool = false) async throws -> Response {
        let (id, visitor) = (context.courseID, try context.visitor)
        return try await respond(to: context) { overview in
            guard let section = overview.sections.first(where: { $0.course?.id == id }), let course = section.course
            else { throw SiteError.unknownCourse(id) }
            if isSheet {
                let sheet = CheatSheetPage(course: course, section: section, overview: overview, visitor: visitor)
                return .page(sheet.markup())
            }
            return .page(CoursePage(course: course, section: section, overview: overview, visitor: visitor).markup())
        }
    }

    private func respond(
        to context: SiteContext, _ render: @escaping @Sendable (CatalogueOverview) throws -> Response
    ) async throws -> Response {
        let account = try context.account
        let visitor = try context.visitor
        let classes = try await authenticator.classes(of: account, where: visitor.follows)
        return try await host.render(for: account.person.learner) {
            try render(CatalogueOverview(labs.including(classes.packs), visitor: visitor, classes: classes))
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
