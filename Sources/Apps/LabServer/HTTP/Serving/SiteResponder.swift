import HTTPTypes
import Hummingbird
import Logging

/// Sets the site's URL and access rules in each request's context, and strips the path prefix before routing.
struct SiteResponder: HTTPResponder {
    typealias Context = SiteContext

    private let router: RouterResponder<SiteContext>
    private let rules: [SiteRouter.Route: SiteRouter.Rule]
    private let publicURL: SiteURL?
    private let logger: Logger?
    /// The first path segments of all routes, such as `labs`.
    private let roots: Set<Substring>

    private static let forwardedScheme = HTTPField.Name("X-Forwarded-Proto")!

    /// - Parameter logger: replaces the one that a request arrives with.
    init(_ router: SiteRouter, publicURL: SiteURL?, logger: Logger? = nil) {
        rules = router.rules
        roots = Set(router.rules.keys.compactMap { $0.path.split(separator: "/").first })
        self.router = router.buildResponder()
        (self.publicURL, self.logger) = (publicURL, logger)
    }

    func respond(to request: Request, context: SiteContext) async throws -> Response {
        var context = context
        if let logger { context.logger = logger }
        context.routeRules = rules
        context.publicURL = publicURL
        context.siteURL =
            publicURL
            ?? SiteURL(
                isSecure: request.headers[Self.forwardedScheme]?.lowercased().hasPrefix("https") ?? false,
                authority: request.head.authority ?? "")
        guard let prefix = publicURL?.prefix, !prefix.isEmpty, let rest = path(of: request, below: prefix) else {
            return try await route(request, context)
        }
        // Browsers only send the cookies to URLs with the trailing slash.
        guard rest.hasPrefix("/") else { return Response(status: .seeOther, headers: [.location: "\(prefix)/\(rest)"]) }
        var head = request.head
        head.path = rest
        return try await route(Request(head: head, body: request.body), context)
    }

    private func route(_ request: Request, _ context: SiteContext) async throws -> Response {
        try await URLPrefix.$current.withValue(context.siteURL.prefix) {
            try await router.respond(to: request, context: context)
        }
    }

    /// The path without the prefix; nil if the proxy has already removed it. With the prefix `/labs`, only the next
    /// segment distinguishes `/labs/account` from a lab's own path.
    private func path(of request: Request, below prefix: String) -> String? {
        guard let path = request.head.path, path.hasPrefix(prefix) else { return nil }
        let rest = path.dropFirst(prefix.count)
        guard rest.isEmpty || rest.first == "/" || rest.first == "?" else { return nil }
        let root = rest.prefix { $0 != "?" }.split(separator: "/").first
        return root.map(roots.contains) ?? true ? String(rest) : nil
    }
}
