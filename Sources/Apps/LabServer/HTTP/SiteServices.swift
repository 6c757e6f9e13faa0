package import Classroom
package import LabHosting
import Storage

/// What the routes of a site share.
package struct SiteServices: Sendable {
    let host: LabHost
    package let forms: FormReader

    package init(host: LabHost, forms: FormReader) { (self.host, self.forms) = (host, forms) }

    /// Uses the store without blocking a network thread. Jobs are scheduled round robin by `owner`.
    package func query<Value: Sendable>(
        for owner: String = "", _ body: @escaping @Sendable (ClassStore) throws -> Value
    ) async throws -> Value {
        let classes = ClassStore(host.store)
        return try await host.render(for: owner) { try body(classes) }
    }
}
