import SimKernel

/// Karger's consistent hashing (1997): each node has many points on a ring, and a key belongs to the first point at or
/// after its hash. With n nodes of k points each, the loads' relative standard deviation is sqrt((n - 1) / (n k + 1)).
package struct HashRing: Sendable {
    package struct Point: Sendable {
        package let position: UInt64
        package let node: Int
    }

    /// In order of position.
    package let points: [Point]

    /// - Parameters:
    ///   - nodes: hashes of the nodes' names; at least one.
    ///   - virtualNodes: points of each node, at least one.
    package init(nodes: [UInt64], virtualNodes: Int) {
        var points: [Point] = []
        points.reserveCapacity(nodes.count * virtualNodes)
        for index in nodes.indices {
            for number in 0..<virtualNodes {
                points.append(Point(position: KeyHash.of(nodes[index], UInt64(number)), node: index))
            }
        }
        // Break ties by the hash of the name, so that the order of joining does not matter.
        self.points = points.sorted {
            $0.position != $1.position ? $0.position < $1.position : nodes[$0.node] < nodes[$1.node]
        }
    }

    /// Returns an index into the list of nodes.
    package func node(of key: UInt64) -> Int { points[point(of: key)].node }

    /// Walks the ring from the key's position to the first node that `accept` takes; the key's own node if none is.
    package func node(of key: UInt64, accept: (Int) -> Bool) -> Int {
        let start = point(of: key)
        for step in points.indices {
            let index = start + step < points.count ? start + step : start + step - points.count
            if accept(points[index].node) { return points[index].node }
        }
        return points[start].node
    }

    /// The first point at or after the key, wrapping around at the end of the ring.
    private func point(of key: UInt64) -> Int {
        let index = points.partitioningIndex { $0.position >= key }
        return index == points.count ? 0 : index
    }
}
