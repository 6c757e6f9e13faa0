import Glibc
import ShardCluster

/// Keeps the network thread awake between the requests of a client that sends them in a loop, which saves the time
/// that the kernel needs to wake it.
struct BusyPoll {
    /// Other connections wait for at most this long.
    private static let timeout = Duration.microseconds(600)
    /// The requests that one client must send in a row before polling starts, or resumes after a timeout. This bounds
    /// the CPU time that is wasted on slow or concurrent clients.
    private static let minStreak = 50

    private var lastClient: ClientID?
    private var streak = 0

    /// Called after a reply. Reads nothing from the socket.
    mutating func awaitRequest(of client: ClientID, on socket: CInt) {
        streak = client == lastClient ? streak + 1 : 0
        lastClient = client
        guard streak >= Self.minStreak else { return }
        let deadline = ContinuousClock.now + Self.timeout
        var entry = pollfd(fd: socket, events: Int16(POLLIN), revents: 0)
        while ContinuousClock.now < deadline {
            if poll(&entry, 1, 0) != 0 { return }
        }
        streak = 0
    }
}
