import Dispatch
import Synchronization

/// A bounded number of connections, which are opened when they are needed.
package final class PostgresPool: Sendable {
    private static let waitSeconds = 30

    private let url: PostgresURL
    private let idle = Mutex<[PostgresConnection]>([])
    private let permits: DispatchSemaphore

    package init(_ url: PostgresURL, size: Int) {
        self.url = url
        permits = DispatchSemaphore(value: size)
    }

    /// A connection that `body` leaves broken or within a transaction is closed.
    package func withConnection<T>(_ body: (PostgresConnection) throws -> T) throws -> T {
        guard permits.wait(timeout: .now() + .seconds(Self.waitSeconds)) == .success else {
            throw PostgresError.poolExhausted
        }
        defer { permits.signal() }
        let connection: PostgresConnection = try idle.withLock { $0.popLast() } ?? PostgresConnection(url)
        defer { if connection.isIdle { idle.withLock { $0.append(connection) } } }
        return try body(connection)
    }
}
