import Classroom
import HTTPTypes
import Hummingbird
import Storage

/// Adds a learner's help request to the visitor when a lab's page is loaded as a whole.
///
/// The page's script keeps the request on the page, so its inputs cost no query.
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

    /// Whether a page's script has sent it.
    var isFetched: Bool { headers.contains(Self.fetched) }
}
