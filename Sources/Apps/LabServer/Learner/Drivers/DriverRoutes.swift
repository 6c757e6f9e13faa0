import Foundation
import Hummingbird
import LabEngine
import LabHosting
import NIOCore
import Storage

/// A worker's route for the batches of `DriverGateway`.
package struct DriverRoutes: Sendable {
    static let part = "external"

    let host: LabHost

    func add(to router: SiteRouter) {
        for path in [LabAddress.route, LabAddress.sandboxPath] {
            router.post("\(path)/\(Self.part)", for: .server) { try await run($0, $1) }
        }
    }

    /// The server's route that a page's script polls.
    package static func addStatus(of gateway: DriverGateway?, to router: SiteRouter) {
        router.get("/driver-port", for: .signedIn) { _, _ -> Response in
            guard let gateway else { throw SiteError(.notFound, "This server has no driver port.") }
            return .text(try JSONLine.encode(gateway.status), type: "application/json")
        }
    }

    /// Any status but 200 means that the outcome is unknown.
    private func run(_ request: Request, _ context: SiteContext) async throws -> Response {
        // The worker that ended may have stored the batch. Drivers know which commands are safe to send again.
        guard context.delivery == .first else { return Response(status: .conflict) }
        let attempt: HostedAttempt = host.attempt(try LabAddress(request, context).key(in: context))
        let body: ByteBuffer = try await request.body.collect(upTo: .max)
        let events = try JSONDecoder().decode([ExternalEvent].self, from: Data(body.readableBytesView))
        let result: ExternalResult
        do throws(HostingError) {
            result = try await attempt.submit(events)
        } catch {
            if case .progress(.unreachable) = error { throw error }
            let problem = SiteError(error)
            problem.log(to: context.logger)
            result = ExternalResult(refusal: problem.message)
        }
        return .text(try JSONLine.encode(result), type: "application/json")
    }
}
