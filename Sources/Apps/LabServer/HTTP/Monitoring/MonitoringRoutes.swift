import Classroom
import HTTPTypes
import Hummingbird
import Storage

/// The bearer token that lets a scraper read `/metrics` only. It is not stored, so it works without a database.
package struct MetricsToken: Sendable {
    package static let variable = "SHARDLAB_METRICS_TOKEN"
    package static let minLength = 16

    /// Hashes are compared, so the timing reveals nothing about the token.
    private let hash: String

    /// Nil if it is too short, or cannot be sent in a header.
    package init?(_ text: String) {
        guard text.utf8.count >= Self.minLength, text.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            return nil
        }
        hash = Token.hash(text)
    }

    func matches(_ text: String) -> Bool { Token.hash(text) == hash }
}

/// The routes for load balancers and scrapers, which call a server by any name or address.
struct MonitoringRoutes: Sendable {
    let monitor: Monitor
    let token: MetricsToken?

    fileprivate static let metricsPath = "/metrics"

    /// Call this before the middleware that checks host names and sessions is added.
    func addUnchecked(to router: SiteRouter) {
        router.get("/healthz", for: .anonymous) { _, _ -> Response in .text("ok\n") }
        router.get("/readyz", for: .anonymous) { _, _ -> Response in
            guard let notReadyReason = await monitor.notReadyReason() else { return .text("ok\n") }
            return .text("not ready: \(notReadyReason)\n", status: .serviceUnavailable)
        }
        router.add(middleware: ScraperMiddleware(routes: self))
    }

    /// Adds `/health` for external monitoring. It reads the store the way a page does, so it fails when pages fail.
    func addHealth(to router: SiteRouter, services: SiteServices) {
        router.get("/health", for: .anonymous) { _, _ -> Response in
            _ = try await services.query { try $0.progress.serverAddress() }
            guard let fault = await monitor.store.fault() else { return .text("ok\n") }
            return .text("not healthy: \(fault.text)\n", status: .serviceUnavailable)
        }
    }

    /// Adds `/metrics` for signed-in administrators.
    func addMetrics(to router: SiteRouter) {
        router.get(Self.metricsPath, for: .administrator) { _, _ -> Response in await metrics() }
    }

    fileprivate func metrics() async -> Response {
        .text(await monitor.metrics().text, type: Exposition.contentType)
    }
}

/// Answers a request for the metrics that has a bearer token.
private struct ScraperMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    let routes: MonitoringRoutes

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard context.endpointPath == MonitoringRoutes.metricsPath,
            let words = request.headers[.authorization]?.split(separator: " ", maxSplits: 1), words.count == 2,
            words[0].lowercased() == "bearer"
        else { return try await next(request, context) }
        if routes.token?.matches(String(words[1])) == true { return await routes.metrics() }
        var refusal = Response.text(
            "The token does not match \(MetricsToken.variable) on this server.\n", status: .unauthorized)
        refusal.headers[.wwwAuthenticate] = "Bearer"
        return refusal
    }
}
