import BSON
import SimKernel

extension Shard {
    /// The logs of some members, by their index in the set. O(log n) for each.
    func replicaLogs(of members: [Int]) -> [ReplicaLog?] {
        let logs = members.map(replicaLog)
        let votes = zip(members, logs).filter { replicaSet.members[$0.0].votes > 0 }.map { $0.1?.shared ?? 0 }
        let majority = replicaSet.majority
        let committed = replicaSet.members.map(\.replication.committed).max() ?? .none
        let settled = max(
            votes.count < majority ? 0 : votes.sorted(by: >)[majority - 1], history.oplog.position(of: committed))
        return zip(members, logs).map { member, log in
            guard var log else { return nil }
            log.settled = min(log.shared, settled)
            guard log.settled < log.length else { return log }
            let own = history(of: member)
            log.atRisk = earlyAcknowledgements.count(
                in: own, after: own.oplog.optime(at: log.settled) ?? .none, upTo: replicaSet.members[member].applied)
            return log
        }
    }

    /// The entries that a rollback removed, at the positions that they had.
    func removedSpan(of rollback: RollbackRecord) -> ReplicaLog.TermSpan {
        let start = history.oplog.position(of: rollback.commonPoint)
        return ReplicaLog.TermSpan(term: Int(rollback.top.term), from: start, to: start + rollback.entries)
    }

    private func replicaLog(of index: Int) -> ReplicaLog? {
        let member = replicaSet.members[index]
        guard !member.isArbiter, member.applied != .none else { return nil }
        let oplog = history(of: index).oplog
        let length = oplog.position(of: member.applied)
        var termSpans: [ReplicaLog.TermSpan] = []
        var end = length
        while termSpans.count < ReplicaLog.maxTermSpans, let last = oplog.optime(at: end) {
            let start = oplog.position(of: OpTime(timestamp: BSONTimestamp(raw: 0), term: last.term))
            termSpans.insert(ReplicaLog.TermSpan(term: Int(last.term), from: start, to: end), at: 0)
            end = start
        }
        var shared = length
        if member.history != history.id {
            let stored = min(max(oplog.dropped, history.oplog.dropped), length)..<length
            shared = stored.partitioningIndex { oplog.optime(at: $0 + 1) != history.oplog.optime(at: $0 + 1) }
        }
        return ReplicaLog(termSpans: termSpans, length: length, shared: shared, settled: shared)
    }
}

extension Oplog {
    /// How many entries were ever written up to a point.
    fileprivate func position(of point: OpTime) -> Int {
        dropped + (batch(after: .none, upTo: point, maximum: .max)?.count ?? 0)
    }

    /// The entry that ends at a position; nil if it has been dropped or not written yet.
    fileprivate func optime(at position: Int) -> OpTime? {
        guard position > dropped, position <= dropped + count else { return nil }
        return batch(after: .none, upTo: lastOptime, maximum: position - dropped)?.end
    }
}
