import LabSandbox
import NIOCore
import NIOPosix
import ShardCluster

/// The ports and connections of a listener.
final class ConnectionRegistry: @unchecked Sendable {
    // Only the network thread uses it.
    private let backend: any WireBackend
    private let loop: any EventLoop
    private let isOwnerOnly: Bool
    /// Nil once the listener is closed.
    var listener: WireListener?
    private(set) var nodes: [ServedNode] = []
    private(set) var connections: [ClientID: Connection] = [:]
    /// How often the backend has returned to an earlier state.
    private(set) var rewinds: UInt32 = 0
    var traffic = Traffic()
    private var bufferedBytes = 0

    init(backend: any WireBackend, loop: any EventLoop, isOwnerOnly: Bool) {
        self.backend = backend
        self.loop = loop
        self.isOwnerOnly = isOwnerOnly
    }

    func serve(_ node: NodeDescription, on socket: ListeningSocket) {
        let index: Int = nodes.count
        let channel: EventLoopFuture<any Channel> = ServerBootstrap(group: loop)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelOption(.maxMessagesPerRead, value: 1)
            .childChannelOption(
                .recvAllocator, value: AdaptiveRecvByteBufferAllocator(minimum: 2_048, initial: 2_048, maximum: 1 << 18)
            )
            .childChannelInitializer { [self] channel in
                guard !isOwnerOnly || channel.isFromOwner else { return channel.close() }
                return channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(Connection(to: nodes[index], registry: self))
                }
            }
            .withBoundSocket(socket.descriptor)
        channel.whenSuccess { _ in socket.restoreBacklog() }
        nodes.append(ServedNode(node, port: socket.port, channel: channel))
    }

    /// False if the connection has to be refused.
    func admit(_ connection: Connection) -> Bool {
        applyUpdate()
        guard listener != nil, connection.node.reachability != .down, connections.count < ListenerLimits.connections
        else { return false }
        connections[connection.id] = connection
        traffic.connections += 1
        return true
    }

    func remove(_ connection: Connection) { connections[connection.id] = nil }

    func forward(_ event: ClientEvent) {
        if let listener { backend.receive(event, from: listener) }
    }

    func deliver(_ answer: ClientAnswer) { connections[answer.client]?.receive(answer) }

    /// Applies the descriptions that were published last.
    func applyUpdate() {
        guard let listener, let update = listener.takeUpdate(), let descriptions = update.nodes else { return }
        if update.isRewind { rewinds &+= 1 }
        for description in descriptions where !nodes.contains(where: { $0.description.name == description.name }) {
            let next = try? ListeningSocket(host: listener.host, port: nodes.last.map { $0.port + 1 } ?? 0)
            guard let socket = next ?? (try? ListeningSocket(host: listener.host, port: 0)) else { continue }
            serve(description, on: socket)
        }
        let changes: [ServedNode.Change] = nodes.map { node in
            node.update(descriptions.first { $0.name == node.description.name }, isRewind: update.isRewind)
        }
        for (node, change) in zip(nodes, changes) where change != .none {
            for connection in connections.values where connection.node === node {
                if change == .exit { connection.close() } else { connection.nodeDidChange() }
            }
        }
    }

    /// When over the limit, closes the connections with large buffers that have been idle the longest.
    func addBufferedBytes(_ count: Int) {
        bufferedBytes += count
        guard count > 0, bufferedBytes > ListenerLimits.bufferedBytes else { return }
        let share: Int = ListenerLimits.bufferedBytes / ListenerLimits.connections
        let large: [Connection] = connections.values.filter { $0.bufferedBytes >= share }
        for connection in large.sorted(by: { $0.lastActive < $1.lastActive }) {
            if bufferedBytes > ListenerLimits.bufferedBytes { connection.close() }
        }
    }

    func closeConnections() {
        for connection in connections.values { connection.close() }
    }

    func close() -> EventLoopFuture<Void> {
        closeConnections()
        listener = nil
        let closed: [EventLoopFuture<Void>] = nodes.map { node in node.channel.flatMap { $0.close() } }
        return EventLoopFuture.andAllComplete(closed, on: loop)
    }
}
