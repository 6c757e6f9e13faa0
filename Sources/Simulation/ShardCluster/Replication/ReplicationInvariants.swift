extension ReplicaSet {
    /// A term has at most one primary, no member is ahead of its primary, and no journal is ahead of its member.
    var violations: [String] {
        var faults: [String] = []
        let newest = wasForced ? nil : primary
        for index in members.indices {
            func report(_ fault: String) { faults.append("\(members[index].host): \(fault)") }
            let own = members[index].ballot.term
            if members[index].applied < members[index].durable { report("its journal is ahead of it") }
            guard let newest else { continue }
            // A member in a newer term may follow another primary.
            if members[newest].applied < members[index].applied, own <= members[newest].ballot.term {
                report("ahead of its primary")
            }
            guard members[index].isPrimary else { continue }
            if own > term { report("primary of term \(own), which had no election") }
            if members[..<index].contains(where: { $0.isPrimary && $0.ballot.term == own }) {
                report("a second primary of term \(own)")
            }
        }
        return faults
    }
}

extension Shard {
    /// Each member is at a point of one of the histories, and the acting history has all committed entries.
    var replicationViolations: [String] {
        var faults = replicaSet.violations
        for index in replicaSet.members.indices where replicaSet.members[index].isDataBearing {
            if let fault = violation(of: index) { faults.append("\(replicaSet.members[index].host): \(fault)") }
        }
        if !branches.isEmpty, Set(branches.map(\.id) + [history.id]).count <= branches.count {
            faults.append("\(name): two histories have the same number")
        }
        return faults
    }

    private func violation(of member: Int) -> String? {
        let applied = replicaSet.members[member].applied
        guard replicaSet.isDisturbed else { return applied < history.tip ? "behind in a calm set" : nil }
        // A new member has no entries, and follows no history until its initial sync ends.
        guard applied != .none else { return nil }
        let id = replicaSet.members[member].history
        guard id == history.id || branches.contains(where: { $0.id == id }) else {
            return "follows a history that is gone"
        }
        guard read(id, { applied == $0.tip || $0.mayContain(applied) }) else {
            return "has applied what no history has"
        }
        let committed = replicaSet.members[member].replication.committed
        let isKept = committed == history.tip || history.mayContain(committed) || replicaSet.wasForced
        return isKept ? nil : "a committed entry is not in the acting history"
    }

    /// Violations of Raft's log matching: two histories with a common entry must be identical up to it.
    ///
    /// - Parameter depth: the number of entries to compare before the common one, not counting shared blocks.
    func logMatchingViolations(depth: Int = .max) -> [String] {
        guard !branches.isEmpty else { return [] }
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
