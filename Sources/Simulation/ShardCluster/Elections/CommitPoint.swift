/// The newest point that was ever majority-committed in a set: the history of each later primary must contain it.
struct CommitPoint: Sendable, Hashable {
    var point: OpTime
    var history: HistoryID
}

extension Cluster {
    /// Checks Raft's state machine safety when a member considers a point committed: all points that were ever committed
    /// belong to one history. O(1) while the set's history stays the same.
    mutating func recordCommitPoint(_ point: OpTime, by member: Int, on shard: ShardID) {
        let history = self[shard].replicaSet.members[member].history
        guard let known = electionLog.committed[shard] else {
            electionLog.committed[shard] = CommitPoint(point: point, history: history)
            return
        }
        if point > known.point {
            electionLog.committed[shard] = CommitPoint(point: point, history: history)
        }
        guard history != known.history, !wasForced(shard) else { return }
        let (older, newer) = (min(point, known.point), max(point, known.point))
        let line = ([self[shard].history] + self[shard].branches).first {
            point > known.point ? $0.id == history : $0.contains(newer)
        }
        guard let line, !line.mayContain(older) else { return }
        let host = self[shard].replicaSet.members[member].host
        electionLog.note("\(host): committed \(point), which is not on one line with \(known.point)")
    }

    /// Raft's leader completeness: a new primary has all entries that were ever committed.
    mutating func checkCompleteness(of member: Int, in set: SetRef, term: Int64) {
        guard case .shard(let shard) = set, !wasForced(shard) else { return }
        let known = self[set].members.map(\.replication.committed).max() ?? .none
        let committed = max(known, electionLog.committed[shard]?.point ?? .none)
        let own = self[set].members[member]
        guard own.applied < committed || !self[shard].history(of: member).mayContain(committed) else { return }
        electionLog.note("\(own.host): primary of term \(term) without what is committed")
    }

    /// Whether the set had a forced reconfiguration, which may violate both checks above, as the server's manual warns.
    private func wasForced(_ shard: ShardID) -> Bool {
        self[shard].replicaSet.configurations.contains { $0.version.term < 0 }
    }
}
