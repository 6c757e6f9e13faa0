extension Cluster {
    /// Violations of two rules: no member has entries that its set's history lacks, and every later primary has all
    /// committed entries.
    func replicationViolations() -> [String] {
        shards.indices.filter { shards[$0].state != .removed }.flatMap { replicationViolations(shards[$0]) }
    }

    private func replicationViolations(_ shard: Shard) -> [String] {
        guard shard.replicaSet.isDisturbed else { return calmViolations(shard) }
        var faults: [String] = []
        let known = shard.branches.map(\.id) + [shard.history.id]
        if Set(known).count != known.count { faults.append("\(shard.name): two histories of one number") }
        for (index, member) in shard.replicaSet.members.enumerated() where member.isDataBearing {
            guard known.contains(member.history) else {
                faults.append("\(member.host): follows a history that is gone")
                continue
            }
            let history = shard.history(of: index)
            if !history.mayContain(member.applied) { faults.append("\(member.host): has applied what no history has") }
            if member.applied < member.durable { faults.append("\(member.host): its journal is ahead of it") }
            if !shard.history.mayContain(member.replication.committed) {
                faults.append("\(member.host): a committed entry is not in the acting history")
            }
        }
        return faults + shard.logMatchingViolations()
    }

    private func calmViolations(_ shard: Shard) -> [String] {
        shard.replicaSet.members.filter { $0.isDataBearing && $0.applied < shard.history.tip }.map {
            "\($0.host): behind in a calm set"
        }
    }
}
