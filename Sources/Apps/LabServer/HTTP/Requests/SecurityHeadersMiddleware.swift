import HTTPTypes
import Hummingbird

/// Adds the content security policy and related headers to every response, including error pages.
struct SecurityHeadersMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    private static let headers: HTTPFields = [
        .contentSecurityPolicy: ContentPolicy().header,
        .xContentTypeOptions: "nosniff",
        HTTPField.Name("Referrer-Policy")!: "same-origin",
        .crossOriginResourcePolicy: "same-origin",
    ]

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        var response = try await next(request, context)
        // Error pages may be framed: they have nothing to click on, and a platform's frame would otherwise stay blank.
        if context.isLTI, response.status.code >= 400 { response = response.allowing(frames: .any) }
        for field in Self.headers where !response.headers.contains(field.name) { response.headers.append(field) }
        if response.headers[.cacheControl] == nil { response.headers[.cacheControl] = "no-store" }
        return response
    }
}
