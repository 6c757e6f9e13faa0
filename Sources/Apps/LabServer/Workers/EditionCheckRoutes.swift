import Classroom
import HTTPTypes
import Hummingbird
package import LabHosting
import LabLibrary
import NIOCore
import Storage

/// A worker's route for `EditionChecks`.
package struct EditionCheckRoutes: Sendable {
    private static let path = "/edition-check"

    let host: LabHost
    let labs: LabProvider

    /// Also sets the delegate, so that the worker's own pages use the same limits.
    func add(to router: SiteRouter) {
        labs.editionChecks.delegate { try await check($0, of: $1.learner, packs: $2) }
        router.get("\(Self.path)/:attempt", for: .server) { _, context -> Response in
            let id: Int64 = context.parameters.get("attempt", as: Int64.self) ?? 0
            let matches: Bool = try await check(id, of: context.visitor.person.learner, packs: context.packs)
            return Response(status: matches ? .ok : .noContent)
        }
    }

    /// Makes the server process ask the worker of an attempt's owner.
    package static func forward(from labs: LabProvider, to workers: WorkerPool) {
        labs.editionChecks.delegate(timeoutSeconds: 5) { attempt, person, packs in
            let request = WorkerRequest(
                head: HTTPRequest(method: .get, scheme: nil, authority: nil, path: "\(path)/\(attempt)"),
                body: ByteBuffer(), facts: .init(visitor: Visitor(person: person, isOwner: false), packs: packs))
            guard case .answered(let payload) = await workers.send(request),
                case let status = try Response(decoding: payload).status, status.kind == .successful
            else { throw SiteError(WorkerFailure.unavailable) }
            return status == .ok
        }
    }

    private func check(_ id: Int64, of learner: String, packs: [ClassPacks]) async throws -> Bool {
        let result: Result<Bool, any Error> = try await host.runSerially(for: learner) {
            Result<Bool, any Error> {
                let attempts: [AttemptSummary] = try labs.store.summaries(learner: learner)
                guard let summary = attempts.first(where: { $0.attempt.id == id }) else { return false }
                return try labs.including(packs).courseRules.replaysInKnownEdition(summary)
            }
        }
        return try result.get()
    }
}
