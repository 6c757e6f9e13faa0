import HTTPTypes
import Hummingbird

/// Tells a lab's page about the driver port, and the port about that page.
struct DriverMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    let gateway: DriverGateway

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let address = try? LabAddress(request, context), address.isOwnPage(of: request) else {
            return try await next(request, context)
        }
        var context: Context = context
        context.driverPort = gateway.status
        let response: Response = try await next(request, context)
        if response.status.code < 400, request.method != .head {
            gateway.connect(to: address, WorkerRequest.Facts(visitor: context.knownVisitor, packs: context.packs))
        }
        return response
    }
}
