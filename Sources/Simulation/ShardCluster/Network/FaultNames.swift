/// Display names of faults and nodes.
extension Cluster {
    /// A node's host without domain and port: `shard-01-a`.
    package func shortName(of node: NodeID) -> String { String(name(of: node).prefix { $0 != "." }) }

    /// A fault with its nodes: `kill shard-01-a`, `partition shard-01-a | shard-01-b, shard-01-c`.
    package func title(of fault: Fault) -> String {
        let names =
            switch fault.kind {
            case .packetLoss(let left, let right, _), .partition(let left, let right, _):
                joined(left) + " | " + joined(right)
            default: joined(fault.kind.nodes)
            }
        return "\(fault.name) \(names)"
    }

    private func joined(_ nodes: [NodeID]) -> String {
        let names = nodes.prefix(4).map(shortName).joined(separator: ", ")
        return nodes.count > 4 ? "\(names) and \(nodes.count - 4) more" : names
    }
}
