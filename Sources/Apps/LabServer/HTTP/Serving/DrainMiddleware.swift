import HTTPTypes
import Hummingbird
import Synchronization

/// Asks clients to close their connections while the server drains. If the server closed an idle one, a request might
/// already be on its way.
struct DrainMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    let monitor: Monitor

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        var response: Response = try await next(request, context)
        if monitor.isDraining.load(ordering: .relaxed) { response.headers[.connection] = "close" }
        return response
    }
}
