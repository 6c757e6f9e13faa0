extension Cluster {
    /// Checks Raft's log matching. Compares only the last 64 entries before the histories diverge, which is cheap
    /// enough for every election.
    mutating func checkLogMatching(on shard: ShardID) {
        for fault in self[shard].logMatchingViolations(depth: 64) { electionLog.note(fault) }
    }
}

extension Shard {
    /// Violations of Raft's log matching: two histories with a common entry must be identical up to it.
    ///
    /// - Parameter depth: the number of entries to compare before the common one, not counting shared blocks.
    func logMatchingViolations(depth: Int = .max) -> [String] {
        let all = [history] + branches
        var faults: [String] = []
        for (index, one) in all.enumerated() {
            for other in all[(index + 1)...] {
                let tip = min(one.tip, other.tip)
                guard let common = one.oplog.newest(upTo: tip, where: { other.oplog.contains($0) }),
                    let place = one.oplog.difference(from: other.oplog, upTo: common, depth: depth)
                else { continue }
                faults.append("\(name): two members have \(common), and not the same at \(place)")
            }
        }
        return faults
    }
}

extension History {
    /// Like `contains`, but also true if the point is older than the oplog.
    func mayContain(_ point: OpTime) -> Bool {
        if let first = oplog.first, oplog.hasDropped, point < first.optime { return true }
        return contains(point) || point <= root
    }
}
