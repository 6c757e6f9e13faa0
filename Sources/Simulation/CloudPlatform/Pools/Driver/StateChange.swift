/// The state change that a server's error implies, by the drivers' specification of server discovery and monitoring.
enum StateChange: Sendable, Hashable {
    /// The server is no longer the primary, or is recovering. Its connections stay.
    case changed
    /// The server is shutting down, so its pool is cleared.
    case shuttingDown

    /// Nil if the error implies no state change.
    init?(code: Int32) {
        switch code {
        // NotWritablePrimary, PrimarySteppedDown, NotPrimaryNoSecondaryOk, NotPrimaryOrSecondary,
        // InterruptedDueToReplStateChange.
        case 10_107, 189, 13_435, 13_436, 11_602: self = .changed
        // ShutdownInProgress, InterruptedAtShutdown.
        case 91, 11_600: self = .shuttingDown
        default: return nil
        }
    }
}
