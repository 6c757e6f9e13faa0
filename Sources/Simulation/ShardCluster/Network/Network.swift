package import SimKernel

/// The faults of the cluster's network and nodes.
package struct Network: Sendable, Hashable {
    /// Active faults, the oldest first.
    package internal(set) var faults: [Fault] = []
    var nextFault: UInt32 = 1

    package var hasNoFaults: Bool { faults.isEmpty }

    /// Whether no partition blocks messages in this direction.
    package func isOpen(from: NodeID, to: NodeID) -> Bool {
        for fault in faults {
            guard case .partition(let here, let there, let twoWay) = fault.kind else { continue }
            if here.contains(from), there.contains(to) { return false }
            if twoWay, here.contains(to), there.contains(from) { return false }
        }
        return true
    }

    /// The fraction of messages between two nodes that is lost.
    func lossRate(_ a: NodeID, _ b: NodeID) -> Double {
        var arrive = 1.0
        for fault in faults {
            guard case .packetLoss(let these, let those, let rate) = fault.kind else { continue }
            if these.contains(a) && those.contains(b) || these.contains(b) && those.contains(a) { arrive *= 1 - rate }
        }
        return 1 - arrive
    }

    /// The product of all `slowDisk` factors of a node.
    package func diskFactor(_ node: NodeID) -> Double {
        faults.reduce(1) { product, fault in
            if case .slowDisk(node, let factor) = fault.kind { product * factor } else { product }
        }
    }

    package func hasFullDisk(_ node: NodeID) -> Bool {
        faults.contains { if case .fullDisk(node) = $0.kind { true } else { false } }
    }

    /// How far a node's wall clock is ahead of virtual time.
    package func clockOffset(_ node: NodeID) -> Micros {
        faults.reduce(0) { sum, fault in
            if case .clockSkew(node, let offset) = fault.kind { sum + offset } else { sum }
        }
    }
}
