import LabSandbox
import ShardCluster

/// A driver's connection to the attempt.
struct ExternalConnection: Sendable {
    let number: Int
    let application: String
    /// Whether its command has no reply yet.
    var isWaiting = false

    var client: ClientID { ClientID(connection: number) }
}

extension SessionState {
    var waitingConnections: Int { connections.count(where: \.isWaiting) }

    /// Logs the connection out. A command in progress continues.
    mutating func close(connection number: Int) {
        guard let index = connections.firstIndex(where: { $0.number == number }) else { return }
        sandbox.close(connections.remove(at: index).client)
    }

    /// For a state that undo has restored: the cursors and transactions that its clients know no longer exist.
    mutating func closeConnections() {
        for connection in connections { close(connection: connection.number) }
    }
}
