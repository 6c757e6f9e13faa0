import HTTPTypes
import Hummingbird
package import LabSandbox
package import LabServer
import Storage

/// Shows the scenes of a sandbox while applications use it. The site cannot change the sandbox.
package struct LiveSite: Sendable {
    private let connectionString: String
    private let snapshot: @Sendable () -> Sandbox
    private let events = LiveEvents()
    private let token: String?

    /// The page's path and query.
    package var path: String { token.map { "/?token=\($0)" } ?? "/" }

    /// - Parameters:
    ///   - connectionString: Without a password, since the page needs no sign-in.
    ///   - isPrivate: Whether the page needs a secret in its URL, which other users of this machine do not know.
    ///   - snapshot: Returns a copy of the sandbox as it is now.
    package init(connectionString: String, isPrivate: Bool, snapshot: @escaping @Sendable () -> Sandbox) {
        (self.connectionString, self.snapshot) = (connectionString, snapshot)
        token = isPrivate ? Token.random() : nil
    }

    package func router() -> SiteRouter {
        let router = SiteRouter.localWithoutStore()
        router.get("/", for: .anonymous) { request, _ in try page(request) }
        return router
    }

    private func page(_ request: Request) throws -> Response {
        if let token, Token.hash(request.query["token"] ?? "") != Token.hash(token) {
            throw SiteError(.forbidden, "Open the full link that shardlab sandbox has printed.")
        }
        let sandbox: Sandbox = snapshot()
        let query = request.query
        let page = LivePage(
            sandbox: sandbox, connectionString: connectionString, events: events.update(with: sandbox),
            sceneLayout: request.sceneLayout, choice: { query[$0] })
        return .page(page.markup())
    }
}
