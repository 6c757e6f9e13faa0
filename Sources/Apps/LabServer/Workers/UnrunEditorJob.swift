import Classroom
import Dispatch
import HTTPTypes
import Hummingbird
package import LabHosting
import NIOCore
package import Storage
import Synchronization

/// Runs what learners have left in their editors at the end of an exam. The server finds it, and a worker runs it.
package struct UnrunEditorJob: Sendable {
    private static let path = "/unrun-editors"

    private let host: LabHost
    private let workers: WorkerPool?

    /// - Parameter workers: Nil to run the code in this process.
    package init(host: LabHost, workers: WorkerPool? = nil) {
        self.host = host
        self.workers = workers
    }

    package func due() throws -> [Job] {
        let classes = ClassStore(host.store)
        guard try !classes.unrunEditors(now: WallTime.now()).isEmpty else { return [] }
        return [Job("unrun editors") { _ in try runAll(classes.unrunEditors(now: WallTime.now())) }]
    }

    /// Adds the worker's route.
    func add(to router: SiteRouter) {
        router.post("\(Self.path)/:attempt", for: .server) { _, context -> Response in
            let attempt = context.parameters.get("attempt", as: Int64.self) ?? 0
            try await runHere(attempt, of: context.visitor.person.learner)
            return Response(status: .noContent)
        }
    }

    /// Blocks. One attempt's error does not keep the others from running.
    private func runAll(_ due: [UnrunEditors]) throws {
        let firstError = Mutex<(any Error)?>(nil)
        let done = DispatchSemaphore(value: 0)
        Task {
            for editors in due {
                do { try await run(editors) } catch { firstError.withLock { $0 = $0 ?? error } }
            }
            done.signal()
        }
        done.wait()
        if let error = firstError.withLock({ $0 }) { throw error }
    }

    private func run(_ editors: UnrunEditors) async throws {
        guard let workers else { return try await runHere(editors.attempt, of: editors.learner) }
        let store = host.store
        let person = try await host.pages.run(for: editors.learner) { try store.person(learner: editors.learner) }
        guard let person else { return }
        let request = WorkerRequest(
            head: HTTPRequest(method: .post, scheme: nil, authority: nil, path: "\(Self.path)/\(editors.attempt)"),
            body: ByteBuffer(), facts: .init(visitor: Visitor(person: person, isOwner: false)))
        switch await workers.send(request) {
        case .answered(let payload):
            guard try Response(decoding: payload).status == .noContent else {
                throw SiteError(WorkerFailure.unavailable)
            }
        case .failed(.unavailable): throw SiteError(WorkerFailure.unavailable)
        case .failed: try await ignore(editors.attempt, of: editors.learner)
        }
    }

    private func runHere(_ attempt: Int64, of learner: String) async throws {
        let store = host.store
        let result: Result<Void, any Error>
        do throws(HostingError) {
            result = try await host.runSerially(for: learner) { Result { try store.runCodeDrafts(ofAttempt: attempt) } }
        } catch {
            switch error {
            case .timedOut, .outOfMemory: return try await ignore(attempt, of: learner)
            default: throw error
            }
        }
        try result.get()
    }

    /// Code that exceeds a limit is ignored, like code with an error.
    private func ignore(_ attempt: Int64, of learner: String) async throws {
        let store = host.store
        try await host.pages.run(for: learner) { try store.markCodeDraftsTried(ofAttempt: attempt) }
    }
}
