import HTTPTypes
import Hummingbird

/// Rejects requests for unknown host names, forms from other sites, and proxied requests to a single-user site.
struct SecurityMiddleware: RouterMiddleware {
    typealias Context = SiteContext

    let hosts: HostRule

    private static let fetchSite = HTTPField.Name("Sec-Fetch-Site")!
    private static let proxyHeaders = [
        "Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP",
    ].compactMap { HTTPField.Name($0) }

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        let authority = request.head.authority ?? ""
        guard hosts.allows(authority) else {
            let name = HostRule.host(in: authority)
            throw SiteError(
                .misdirectedRequest,
                "Unknown host name \"\(name)\". Use the address that the server printed, or start it with --name \(name)."
            )
        }
        if hosts.access == .owner, isProxied(request) {
            throw SiteError(
                .forbidden,
                "This server was started for a single user and cannot be used through a proxy. Start it with --name and its public host name."
            )
        }
        guard !Self.isCrossSiteForm(request, authority: authority) else {
            throw SiteError(.forbidden, "This form was sent from another site. Open the lab here and try again.")
        }
        return try await next(request, context)
    }

    /// A proxy that adds no header of its own still shows: the browser calls a page of another host the same origin.
    private func isProxied(_ request: Request) -> Bool {
        if Self.proxyHeaders.contains(where: request.headers.contains) { return true }
        guard request.headers[Self.fetchSite] == "same-origin",
            let page = request.headers[.origin] ?? request.headers[.referer],
            let authority = page.split(separator: "/", maxSplits: 2).dropFirst().first
        else { return false }
        return !hosts.allows(String(authority))
    }

    /// Older browsers only send `Origin`, and other programs send neither header.
    private static func isCrossSiteForm(_ request: Request, authority: String) -> Bool {
        guard request.method != .get, request.method != .head else { return false }
        if let site = request.headers[fetchSite] { return site != "same-origin" && site != "none" }
        return request.headers[.origin].map { $0 != "http://\(authority)" && $0 != "https://\(authority)" } ?? false
    }
}
