package import BSON
import ShardStorage
import SimKernel

/// What the dump tools last did with a set. Only scenes read this.
package struct BackupMarks: Sendable, Equatable {
    /// When its last full dump was taken.
    package var dumped: BSONTimestamp?
    /// When the dump that it last received was taken.
    package var restored: BSONTimestamp?
    /// The last entry that it has replayed since.
    package var replayed: BSONTimestamp?
}

/// A set's oplog, and each member's place in it. Times are seconds since 1970.
package struct OplogSnapshot: Sendable, Equatable {
    package struct Member: Sendable, Equatable {
        package let host: String
        /// `stateStr`; nil while it is down.
        package let state: String?
        package let sizeBytes: Int64
        /// The times of its oldest and newest entry; nil if it has no data.
        package let window: ClosedRange<Int64>?
        package let isCurrent: Bool
        /// Whether no other member has the entries that it needs next.
        package let isStale: Bool
        package let documents: Int?
    }

    package struct Accident: Sendable, Equatable {
        package let time: BSONTimestamp
        /// Otherwise it is an update of many documents.
        package let isDrop: Bool
    }

    package let name: String
    package let createdAt: Int64
    package let members: [Member]
    /// The primary, or else the member with the newest data.
    package let leader: Member
    package let hasPrimary: Bool
    package let marks: BackupMarks
    /// The first one after the last dump.
    package let accident: Accident?
}

extension Cluster {
    private static let minAccidentUpdates: Int = 5
    private static let maxSearchedEntries: Int = 10_000

    package mutating func markBackups(at node: String?, _ change: (inout BackupMarks) -> Void) {
        switch node.flatMap(address(of:)) {
        case .primary(let shard)?, .member(let shard, _)?: change(&shards[shard.slot].backups)
        default: break
        }
    }

    /// - Parameter collection: The collection whose documents and accidents are wanted.
    package func oplogSnapshot(of shard: ShardID, collection: Namespace?) -> OplogSnapshot {
        let set = self[shard].replicaSet
        let indices = set.members.indices.filter { set.members[$0].isDataBearing }
        let leader = set.primary ?? indices.max { set.members[$0].applied < set.members[$1].applied } ?? 0
        func member(_ index: Int) -> OplogSnapshot.Member {
            let own = set.members[index]
            let hasData = own.applied != .none
            let history = self[shard].history(of: index)
            let oldest =
                oplogWindow(of: index, on: shard).first.flatMap(history.oplog.time(at:)) ?? own.applied.timestamp
            let newest = Int64(own.applied.timestamp.seconds)
            let ahead = indices.filter { set.members[$0].applied > own.applied }
            let isCovered = ahead.isEmpty || ahead.contains { oplogCovers(own.applied, at: $0, on: shard) }
            let isStale = hasData && (own.isTooStale || !isCovered)
            return OplogSnapshot.Member(
                host: own.host, state: own.isDown ? nil : own.role.stateName,
                sizeBytes: oplogSize(of: index, on: shard),
                window: hasData ? min(Int64(oldest.seconds), newest)...newest : nil,
                isCurrent: own.isReadable && Int64(set.members[leader].applied.timestamp.seconds) - newest <= 2,
                isStale: isStale,
                documents: isStale
                    ? nil : collection.map { hasData ? history.collection($0, at: own.applied)?.count ?? 0 : 0 })
        }
        return OplogSnapshot(
            name: self[shard].name, createdAt: Int64(self[shard].history.root.timestamp.seconds),
            members: indices.map(member),
            leader: member(leader), hasPrimary: set.primary != nil, marks: self[shard].backups,
            accident: collection.flatMap { accident(in: $0.text, on: shard) })
    }

    private func accident(in namespace: String, on shard: ShardID) -> OplogSnapshot.Accident? {
        let oplog = self[shard].oplog
        let start = self[shard].backups.dumped.map(oplog.index(notBefore:)) ?? 0
        for index in (start..<oplog.count).suffix(Self.maxSearchedEntries) where oplog[index].namespace == namespace {
            let entry = oplog[index]
            let isDrop = entry.operation == .command && entry.object.firstKey == "drop"
            let isMassUpdate = (index..<index + Self.minAccidentUpdates).allSatisfy {
                $0 < oplog.count && oplog[$0].operation == .update
                    && oplog[$0].record?.wallTime == entry.record?.wallTime
            }
            if isDrop || isMassUpdate { return OplogSnapshot.Accident(time: entry.optime.timestamp, isDrop: isDrop) }
        }
        return nil
    }
}
