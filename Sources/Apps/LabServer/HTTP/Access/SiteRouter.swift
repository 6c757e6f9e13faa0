package import Classroom
import HTTPTypes
package import Hummingbird

/// A router that requires an audience for each route. `AccessMiddleware` enforces it.
package final class SiteRouter {
    package typealias Handler = @Sendable (Request, SiteContext) async throws -> Response

    struct Route: Sendable, Hashable {
        let method: HTTPRequest.Method
        /// The pattern, with parameters written as `{name}`.
        let path: String
    }

    struct Rule: Sendable {
        let audience: Audience
        /// Whether the route may be called in a class that has ended.
        let worksAfterEnd: Bool
        let exemption: Exemption?
    }

    /// A check that the middleware skips for a route.
    package enum Exemption: Sendable {
        /// Other sites may post to the route.
        case originCheck
        /// All rules of the lab's assignment. The route must reveal nothing of the lab.
        case assignmentRules
        /// The assignment's limits on modes and attempts. The lab must still be open.
        case attemptRules
        /// Withholding a page while names are hidden. The route must then show no name and no grade.
        case hiddenNames
    }

    /// Whether the site is only for the user who has started it. `SiteServer` checks that for each connection.
    var isOwnerOnly = false
    private(set) var rules: [Route: Rule] = [:]
    private let router = Router(context: SiteContext.self, options: .autoGenerateHeadEndpoints)

    /// The route also answers HEAD.
    package func get(
        _ path: String, for audience: Audience, skipping exemption: Exemption? = nil, use handler: @escaping Handler
    ) {
        register(.get, RouterPath(path), Rule(audience: audience, worksAfterEnd: true, exemption: exemption), handler)
    }

    /// - Parameter worksAfterEnd: Accepts the form in a class that has ended. The handler must then refuse the actions
    ///   that need an open class.
    package func post(
        _ path: String, for audience: Audience, worksAfterEnd: Bool = false, skipping exemption: Exemption? = nil,
        use handler: @escaping Handler
    ) {
        register(
            .post, RouterPath(path), Rule(audience: audience, worksAfterEnd: worksAfterEnd, exemption: exemption),
            handler)
    }

    func add(middleware: any MiddlewareProtocol<Request, Response, SiteContext>) {
        router.add(middleware: middleware)
    }

    /// Throws if one route hides another.
    func validate() throws { try router.validate() }

    func buildResponder() -> RouterResponder<SiteContext> { router.buildResponder() }

    private func register(_ method: HTTPRequest.Method, _ path: RouterPath, _ rule: Rule, _ handler: @escaping Handler)
    {
        rules[Route(method: method, path: path.description)] = rule
        router.on(path, method: method, use: handler)
    }
}

/// Who may call a route.
package enum Audience: Sendable, Hashable {
    /// Includes visitors who are not signed in.
    case anyone
    /// Like `anyone`, but the handler does not need the visitor's identity.
    case anonymous
    case signedIn
    /// At least this role in the class that the path names.
    case member(Role)
    case administrator
    /// Only the server process, which calls the route on a worker.
    case server

    package static let assistant = Audience.member(.assistant)
    package static let instructor = Audience.member(.instructor)

    /// The members who see this tab on the pages of a class.
    package static func tab(_ tab: ClassFrame.Tab) -> Audience { .member(tab.role) }
}
