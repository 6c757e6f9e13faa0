import BSON
import SimKernel

extension Cluster {
    /// `optimes` of replSetGetStatus.
    func optimes(of member: Int, in set: SetRef) -> BSONDocument {
        let me = self[set].members[member]
        let committed = committed(of: member, in: set)
        return [
            "lastCommittedOpTime": .document(committed.document),
            "lastCommittedWallTime": wallTime(committed),
            "readConcernMajorityOpTime": .document(committed.document),
            "appliedOpTime": .document(me.applied.document),
            "durableOpTime": .document(me.durable.document),
            "writtenOpTime": .document(me.applied.document),
            "lastAppliedWallTime": wallTime(me.applied),
            "lastDurableWallTime": wallTime(me.durable),
            "lastWrittenWallTime": wallTime(me.applied),
        ]
    }

    /// An optime's wall-clock time, with the oplog's resolution of one second.
    func wallTime(_ point: OpTime) -> BSONValue { .date(Int64(point.timestamp.seconds) * 1_000) }

    /// The commit point, as far as a member knows.
    func committed(of member: Int, in set: SetRef) -> OpTime {
        if case .shard(let shard) = set { return committed(of: member, on: shard) }
        return self[set].majorityCommitted ?? .none
    }
}
