import QueryLanguage
import SimKernel

/// The nodes of the elastic store, in order of joining.
package struct NodeRegistry: Sendable {
    static let limit = 64
    static let heartbeatInterval: Micros = .seconds(5 as Int64)
    static let defaultTimeout: Micros = .seconds(30 as Int64)
    static let monitorInterval: Micros = .seconds(1 as Int64)
    /// How long a process takes to start.
    static let startTime: Micros = .seconds(5 as Int64)
    static let nameLimitBytes = 60

    package var nodes: [Node] = []
    /// The number of nodes ever added.
    package var joined = 0
    /// A node becomes inactive after this long without a heartbeat.
    var timeout = Self.defaultTimeout
    var gossip: Gossip

    init(generator: Generator) { gossip = Gossip(generator: generator) }

    /// The ids of the nodes that have joined, in ascending order.
    var memberIDs: [Int] { nodes.filter { !$0.isJoining }.map(\.id) }

    /// The ids of the nodes that can be assigned partitions, in ascending order.
    var servingIDs: [Int] {
        // Iterate by index to avoid copying each node.
        nodes.indices.compactMap { nodes[$0].isMember ? nodes[$0].id : nil }
    }

    var memberCount: Int { nodes.count { !$0.isJoining } }

    /// Binary search: `nodes` is sorted by id.
    func index(of id: Int) -> Int? {
        let index = nodes.indices.partitioningIndex { nodes[$0].id >= id }
        return index < nodes.count && nodes[index].id == id ? index : nil
    }

    /// The node's index, unless it is gone or its process has changed state since `incarnation`.
    func index(of id: Int, incarnation: Int) -> Int? {
        index(of: id).flatMap { nodes[$0].incarnation == incarnation ? $0 : nil }
    }

    package func node(_ id: Int) -> Node? { index(of: id).map { nodes[$0] } }

    /// - Throws: NodeNotFound (74), listing the existing nodes.
    func index(named name: String) throws(CommandError) -> Int {
        guard let index = nodes.firstIndex(where: { $0.name == name }) else {
            let names = nodes.map(\.name).joined(separator: ", ")
            throw CommandError(
                .nodeNotFound,
                "There is no node \"\(name)\". "
                    + (names.isEmpty ? "nodes.add(name) creates one." : "Available: \(names)."))
        }
        return index
    }

    var activeCount: Int { nodes.count(where: \.isActive) }

    /// The number of active nodes that a healthy cluster needs: a majority of all members.
    var needed: Int { memberCount / 2 + 1 }

    /// An empty cluster is not healthy.
    var isHealthy: Bool { !nodes.isEmpty && activeCount >= needed }

    func hash(into trace: inout TraceHash) {
        for node in nodes { node.hash(into: &trace) }
        gossip.hash(into: &trace)
        if timeout != Self.defaultTimeout { trace.combine(timeout) }
    }
}
