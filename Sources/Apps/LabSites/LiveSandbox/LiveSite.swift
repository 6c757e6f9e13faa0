import HTTPTypes
import Hummingbird
package import LabSandbox
package import LabServer

/// Shows the scenes of a sandbox while applications use it. The site cannot change the sandbox.
package struct LiveSite: Sendable {
    private let connectionString: String
    private let snapshot: @Sendable () -> Sandbox
    private let events = LiveEvents()

    /// - Parameters:
    ///   - connectionString: Without a password, since the page needs no sign-in.
    ///   - snapshot: Returns a copy of the sandbox as it is now.
    package init(connectionString: String, snapshot: @escaping @Sendable () -> Sandbox) {
        (self.connectionString, self.snapshot) = (connectionString, snapshot)
    }

    package func router() -> SiteRouter {
        let router = SiteRouter.localWithoutStore()
        router.get("/", for: .anonymous) { request, _ in page(request) }
        return router
    }

    private func page(_ request: Request) -> Response {
        let sandbox: Sandbox = snapshot()
        let query = request.query
        let page = LivePage(
            sandbox: sandbox, connectionString: connectionString, events: events.update(with: sandbox),
            sceneLayout: request.sceneLayout, choice: { query[$0] })
        return .page(page.markup())
    }
}
