import BSON
import ShardStorage
import SimKernel

/// Saved data of snapshot reads, so that later reads with the same `atClusterTime` see the same data.
///
/// A calm set keeps no older versions of its documents, so these are the only past times at which it can be read.
struct SnapshotReads: Sendable {
    private struct Moment: Sendable {
        let time: BSONTimestamp
        let takenAt: Micros
        /// By shard slot; nil for a shard whose data was newer than the time.
        let shards: [NamespaceMap<StoredCollection>?]
    }

    private var moments: [Moment] = []

    /// minSnapshotHistoryWindowInSeconds.
    private static let window: Micros = .seconds(300)
    private static let limit = 20

    /// The shard's collections at a time; nil if they were not kept.
    func collections(on shard: ShardID, at time: BSONTimestamp, now: Micros) -> NamespaceMap<StoredCollection>? {
        guard let moment = moments.first(where: { $0.time == time && now - $0.takenAt <= Self.window }),
            moment.shards.indices.contains(shard.slot)
        else { return nil }
        return moment.shards[shard.slot]
    }

    mutating func keep(_ shards: [Shard], at time: BSONTimestamp, now: Micros) {
        moments.removeAll { now - $0.takenAt > Self.window }
        guard !moments.contains(where: { $0.time == time }) else { return }
        if moments.count >= Self.limit { moments.removeFirst() }
        let kept = shards.map { $0.history.tip.timestamp <= time ? $0.collections : nil }
        moments.append(Moment(time: time, takenAt: now, shards: kept))
    }
}
