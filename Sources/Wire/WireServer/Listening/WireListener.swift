import BSON
package import LabSandbox
import NIOCore
import NIOPosix
package import ShardCluster
import Synchronization

/// A node's port.
package struct Endpoint: Sendable, Hashable {
    package let node: NodeAddress
    /// The simulated host and port.
    package let name: String
    package let port: Int
}

/// Serves MongoDB's wire protocol, with one port for each node. It answers hello itself, from the descriptions that
/// were published last, and passes all other commands to a backend. Any thread may call its methods.
package final class WireListener: Sendable {
    /// What the network thread has not applied yet.
    struct Update {
        var nodes: [NodeDescription]?
        var isRewind = false
    }

    /// One thread serves all listeners, because a backend runs one command at a time anyway.
    private static let loop: any EventLoop = MultiThreadedEventLoopGroup(numberOfThreads: 1).next()

    package let host: String
    /// The ports that were opened at the start. Nodes that are added later get theirs when they are published.
    package let endpoints: [Endpoint]
    private let setName: String?
    private let update = Mutex(Update())
    private let registry: ConnectionRegistry

    /// Starts listening on consecutive ports.
    ///
    /// - Parameters:
    ///   - port: the first node's port; 0 for any free port.
    ///   - isOwnerOnly: whether to close the connections of this machine's other users.
    package init(
        backend: any WireBackend, host: String = "127.0.0.1", port: Int, nodes: [NodeDescription],
        isOwnerOnly: Bool = false
    ) throws(ListenError) {
        let sockets: [ListeningSocket] = try ListeningSocket.adjacent(nodes.count, host: host, from: port)
        self.host = host
        endpoints = zip(nodes, sockets).map { Endpoint(node: $0.node, name: $0.name, port: $1.port) }
        setName = nodes.first?.hello["setName"]?.string
        registry = ConnectionRegistry(backend: backend, loop: Self.loop, isOwnerOnly: isOwnerOnly)
        onLoop { [self] registry in
            registry.listener = self
            for (node, socket) in zip(nodes, sockets) { registry.serve(node, on: socket) }
        }
    }

    /// A connection string that lists the routers, or the members of a plain replica set.
    package var connectionString: String {
        let routers: [Endpoint] = endpoints.filter { if case .router = $0.node { true } else { false } }
        let hosts: [String] = (setName == nil ? routers : endpoints).map { Self.address(host, $0.port) }
        return "mongodb://\(hosts.joined(separator: ","))/" + (setName.map { "?replicaSet=\($0)" } ?? "")
    }

    /// Sends replies. New descriptions take effect after them, but before a client can react to one.
    package func send(_ answers: [ClientAnswer], publishing nodes: [NodeDescription]? = nil) {
        if let nodes { update.withLock { $0.nodes = nodes } }
        let hasNodes: Bool = nodes != nil
        guard hasNodes || !answers.isEmpty else { return }
        onLoop { registry in
            for answer in answers { registry.deliver(answer) }
            if hasNodes { registry.applyUpdate() }
        }
    }

    /// Call it before publishing an earlier state, whose primaries drivers would otherwise reject as stale.
    package func noteRewind(closingConnections: Bool) {
        update.withLock { $0.isRewind = true }
        if closingConnections { onLoop { $0.closeConnections() } }
    }

    /// Closes the ports and all connections. Unless called on the network thread, it waits until the ports are free.
    package func close() {
        let registry: ConnectionRegistry = registry
        let closed: EventLoopFuture<Void> = Self.loop.flatSubmit { registry.close() }
        if !Self.loop.inEventLoop { try? closed.wait() }
    }

    func takeUpdate() -> Update? {
        update.withLock { update in
            guard update.nodes != nil else { return nil }
            defer { update = Update() }
            return update
        }
    }

    static func address(_ host: String, _ port: Int) -> String {
        host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
    }

    private func onLoop(_ body: @escaping @Sendable (ConnectionRegistry) -> Void) {
        let registry: ConnectionRegistry = registry
        if Self.loop.inEventLoop { body(registry) } else { Self.loop.execute { body(registry) } }
    }
}
