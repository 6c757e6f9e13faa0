package import SimKernel

/// An injected fault, such as a killed process or a network partition.
package struct Fault: Sendable, Hashable {
    package enum Kind: Sendable, Hashable {
        /// The processes are down until the fault ends or they are restarted.
        case killed([NodeID])
        case paused(NodeID)
        /// Each disk access takes `factor` times as long.
        case slowDisk(NodeID, factor: Double)
        case fullDisk(NodeID)
        /// The wall clock is ahead by `offset`, or behind if it is negative.
        case clockSkew(NodeID, offset: Micros)
        /// This fraction of the messages between two groups is lost, in both directions.
        case packetLoss([NodeID], [NodeID], rate: Double)
        /// No message from one group arrives at the other; with `twoWay` none of the other direction either.
        case partition(from: [NodeID], to: [NodeID], twoWay: Bool)

        package var nodes: [NodeID] {
            switch self {
            case .killed(let nodes): nodes
            case .paused(let node), .slowDisk(let node, _), .fullDisk(let node), .clockSkew(let node, _): [node]
            case .packetLoss(let a, let b, _): a + b
            case .partition(let from, let to, _): from + to
            }
        }
    }

    package let id: UInt32
    /// The shell method that injected it, such as "faults.kill".
    package let name: String
    package internal(set) var kind: Kind
    package let since: Micros
    /// Nil if it lasts until `faults.heal`.
    package let until: Micros?
}
