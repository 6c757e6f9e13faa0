import Classroom
import LabHosting
import Storage

/// What the routes of a site share.
struct SiteServices: Sendable {
    let host: LabHost
    let forms: FormReader

    /// Uses the store without blocking a network thread. Jobs are scheduled round robin by `owner`.
    func query<Value: Sendable>(
        for owner: String = "", _ body: @escaping @Sendable (ClassStore) throws -> Value
    ) async throws -> Value {
        let classes = ClassStore(host.store)
        return try await host.render(for: owner) { try body(classes) }
    }
}
