import Hummingbird
import LabHosting

/// The closing view of a lab.
struct FinishRoutes: Sendable {
    let host: LabHost
    /// Nil in a preview.
    let labs: LabProvider?
    let authenticator: Authenticator

    static let part = "finish"

    func add(to router: Router<BasicRequestContext>) {
        router.get("\(LabAddress.route)/\(Self.part)") { try await show($0, $1) }
    }

    private func show(_ request: Request, _ context: BasicRequestContext) async throws -> Response {
        guard let learner = try await authenticator.learner(of: request)?.name else { throw SiteError.notSignedIn }
        let address = try LabAddress(request, context)
        guard !address.isSandbox else { return .seeOther(address.path()) }
        let live = try await host.attempt(address.key(learner)).view().live
        let page = try await host.pages.run(for: learner) { () throws(HostingError) -> String in
            let overview = try labs.map { labs throws(HostingError) in try CatalogueOverview(labs, learner: learner) }
            return FinishPage(live: live, address: address, learner: learner, overview: overview).markup()
        }
        return .page(page)
    }
}
