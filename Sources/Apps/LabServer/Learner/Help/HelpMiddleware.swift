import Classroom
import HTTPTypes
import Hummingbird
import Storage

/// Adds a learner's help request to the visitor on a full load of a lab's page.
///
/// The page's script keeps the request on the page, so its inputs need no query.
struct HelpMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    let services: SiteServices

    private static let labPage = RouterPath(LabAddress.route).description

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard context.endpointPath == Self.labPage, !request.isFetched, let lab = context.labID,
            let visitor = context.knownVisitor, let enrolment = visitor.enrolment, enrolment.role == .learner
        else { return try await next(request, context) }
        var context = context
        context.knownVisitor?.help = try await services.query(for: visitor.person.learner) {
            try $0.helpRequest(of: visitor.person.id, lab: lab, in: enrolment.classID)
        }
        return try await next(request, context)
    }
}

extension Request {
    private static let fetched = HTTPField.Name("X-Fetched")!

    /// Whether a page's script sent the request.
    var isFetched: Bool { headers.contains(Self.fetched) }
}
