import Classroom
import HTTPTypes
import Hummingbird
import Storage

/// Keeps a learner whose clock runs inside their exams. The manual and the exam's own page are added before it.
struct RunningExamMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    let authenticator: Authenticator

    private static let labPage = RouterPath(LabAddress.route).description
    private static let openRoutes = [AccountRoutes.path, AccountRoutes.signOutPath, PersonalLink.route].map {
        RouterPath($0).description
    }

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let account = context.knownAccount, let route = context.endpointPath, !Self.openRoutes.contains(route)
        else { return try await next(request, context) }
        let now = WallTime.now()
        let exams = try await authenticator.classes(of: account) { $0.role == .learner }.flatMap(\.exams)
        let lab = route.hasPrefix(Self.labPage) ? context.labID ?? "" : ""
        guard let running = exams.first(where: { now <= $0.excludesOtherWorkUntil }),
            !exams.contains(where: { $0.isRunning(now: now) && $0.labs.contains(lab) })
        else { return try await next(request, context) }
        guard request.isReadOnly, !request.isFetched else { throw SiteError(.forbidden, ExamSitting.otherWorkRefusal) }
        return .seeOther(running.path)
    }
}
