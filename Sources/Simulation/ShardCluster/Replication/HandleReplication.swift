import BSON
import SimKernel

extension Cluster {
    mutating func handle(_ event: ReplicationEvent) {
        switch event {
        case .applied(let shard, let member, let batch):
            guard simulates(shard) else { return }
            endBatch(batch, of: Int(member), on: shard)
        case .reported(let shard, let from, let to, let point, let term):
            guard simulates(shard) else { return }
            receiveProgress(of: Int(from), at: Int(to), point.optime, term: Int64(term), on: shard)
        case .committed(let shard, let member, let point):
            guard simulates(shard) else { return }
            learnCommitPoint(point.optime, Int(member), on: shard)
        case .flushed(let shard, let member):
            guard simulates(shard) else { return }
            flushJournal(of: Int(member), on: shard)
        case .recovered(let shard, let member, let start):
            guard simulates(shard) else { return }
            recover(Int(member), since: start, on: shard)
        case .maintenance(let shard): runMaintenance(on: shard)
        case .deadline(let operation): endWaiting(of: operation)
        }
    }

    private func simulates(_ shard: ShardID) -> Bool { self[shard].replicaSet.isDisturbed }

    /// Drops undo entries that no member's reads or rollback need.
    mutating func trimUndo(on shard: ShardID) {
        let members = self[shard].replicaSet.members
        shards[shard.slot].history.forget(members)
        for index in shards[shard.slot].branches.indices { shards[shard.slot].branches[index].forget(members) }
    }
}

extension History {
    /// Trims the undo log to what this history's members need. A member whose last entry is no longer in the oplog
    /// needs a resync instead of undo entries.
    fileprivate mutating func forget(_ members: [Member]) {
        var oldest = tip
        for member in members where member.history == id && member.isDataBearing {
            for point in [member.applied, member.replication.committed] where contains(point) {
                oldest = min(oldest, point)
            }
        }
        undo.trim(before: oldest)
    }
}
