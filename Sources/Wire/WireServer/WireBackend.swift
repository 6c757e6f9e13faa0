package import LabSandbox

/// Runs the commands that arrive at a `WireListener`.
package protocol WireBackend: Sendable {
    /// Called on the network thread, so slow work must move to another thread.
    ///
    /// Each command needs exactly one answer through `WireListener.send`, unless its connection closes first. The
    /// hellos of handshakes and monitors do not arrive here, and a connection is only opened for its first command.
    func receive(_ event: ClientEvent, from listener: WireListener)
}

/// The limits of a listener.
package enum ListenerLimits {
    package static let connections = 2_000
    /// The total for incomplete requests, running commands and unread replies across all connections.
    package static let bufferedBytes = 512 << 20
}
