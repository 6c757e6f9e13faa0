import BSON

/// The members of a set share one oplog, which is as large as the largest of theirs. Each has its own window on it.
struct MemberOplog: Sendable, Hashable {
    var sizeBytes: Int64
    /// Older entries were overwritten before the last resize, or precede the member's initial sync.
    var floor: BSONTimestamp = BSONTimestamp(raw: 0)
}

extension Cluster {
    func oplogSize(of member: Int, on shard: ShardID) -> Int64 {
        self[shard, member].oplog?.sizeBytes ?? self[shard].oplog.maximumBytes
    }

    func oplogSize(at node: NodeAddress, on shard: ShardID) -> Int64 {
        if case .member(_, let member) = node {
            oplogSize(of: member, on: shard)
        } else {
            oplogSize(of: self[shard].acting, on: shard)
        }
    }

    /// The indexes of a member's entries in the oplog of its history.
    func oplogWindow(of member: Int, on shard: ShardID) -> Range<Int> {
        let oplog = shards[shard.slot].read(self[shard, member].history) { $0.oplog }
        let end = oplog.rank(behind: self[shard, member].applied)
        guard let own = self[shard, member].oplog, end > 0 else { return 0..<end }
        var start = own.sizeBytes < oplog.maximumBytes ? oplog.start(ofLast: own.sizeBytes, before: end) : 0
        if start > 0, self[shard].replicaSet.isDisturbed, let needed = oldestNeededPoint(on: shard) {
            start = min(start, oplog.index(notBefore: needed.timestamp))
        }
        return min(max(start, oplog.index(notBefore: own.floor)), end - 1)..<end
    }

    /// Whether a member still has all its entries from a point on.
    func oplogCovers(_ point: OpTime, at member: Int, on shard: ShardID) -> Bool {
        shards[shard.slot].read(self[shard, member].history) { history in
            guard history.oplog.covers(from: point) else { return false }
            guard let own = self[shard, member].oplog else { return true }
            guard own.sizeBytes < history.oplog.maximumBytes else { return own.floor <= point.timestamp }
            let start = oplogWindow(of: member, on: shard).lowerBound
            return start == 0 || history.oplog[start].optime <= point
        }
    }

    mutating func resizeOplog(of member: Int, on shard: ShardID, to bytes: Int64) {
        var own = MemberOplog(sizeBytes: bytes)
        if let start = oplogWindow(of: member, on: shard).first, start > 0 {
            own.floor = self[shard].history(of: member).oplog[start].optime.timestamp
        }
        let shared = MemberOplog(sizeBytes: self[shard].oplog.maximumBytes)
        for index in self[shard].replicaSet.members.indices {
            let oplog = index == member ? own : self[shard, index].oplog ?? shared
            shards[shard.slot].replicaSet.setOplog(oplog, of: index)
        }
        resizeSharedOplog(on: shard, to: self[shard].replicaSet.members.compactMap(\.oplog?.sizeBytes).max() ?? bytes)
    }

    private mutating func resizeSharedOplog(on shard: ShardID, to bytes: Int64) {
        shards[shard.slot].oplog.resize(to: bytes)
        for index in self[shard].branches.indices { shards[shard.slot].branches[index].oplog.resize(to: bytes) }
    }
}
