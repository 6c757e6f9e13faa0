package import BSON
package import SimKernel

/// Connections to real servers, and the wall clock.
///
/// A `node` is nil for the connection that the shell was started with, or a name that `open` has returned. Failures,
/// including those of the network, are replies with `ok: 0`. Every method returns soon after a `StopRequest`.
package protocol RemoteCluster: AnyObject {
    /// The connection string of the initial connection, without its password.
    var address: String { get }
    /// A monotonic clock.
    var now: Micros { get }
    /// Milliseconds since 1970.
    var date: Int64 { get }

    /// Prepares another connection and returns its node. It has only the credentials that `address` contains.
    func open(_ address: String) -> Result<String, RemoteError>
    /// Prepares a connection to one member, with the initial connection's TLS settings and without credentials.
    func open(member host: String) -> Result<String, RemoteError>

    /// Sends a command exactly once. The caller adds sessions, and decides about retries.
    func run(_ command: BSONDocument, database: String, on node: String?, timeout: Micros?) -> BSONDocument
    func logIn(_ user: String, password: String, database: String, on node: String?) -> BSONDocument
    /// False for a standalone server, which cannot recognise a retried write.
    func supportsRetryableWrites(on node: String?) -> Bool

    func wait(_ span: Micros)
    /// Reads a password from the terminal; nil if there is none.
    func askForPassword() -> String?
}

/// A connection string that cannot be used. The message contains no password.
package struct RemoteError: Error, Sendable {
    package let message: String

    package init(_ message: String) { self.message = message }
}
