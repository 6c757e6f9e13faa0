import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// Reads of a shard: the read preference selects the member, the read concern the point of its history.
extension Cluster {
    /// A shard's part of a collection as the running command sees it; nil if the shard does not store the collection or
    /// the command is blocked.
    ///
    /// - Throws: NotPrimaryNoSecondaryOk (13435), NotPrimaryOrSecondary (13436), NotWritablePrimary (10107),
    ///   SnapshotTooOld (239).
    mutating func readable(
        _ name: Namespace, on shard: ShardID, at time: BSONTimestamp?
    ) throws(CommandError) -> StoredCollection? {
        guard let node = running.context.node else { return self[shard].collections[name] }
        // A transaction reads from the primary, in its own view of the shard.
        if running.context.isWrite || running.transaction != nil {
            guard let primary = writablePrimary(of: shard, for: node) else {
                running.context.block(on: .noMember(shard, .primary))
                return nil
            }
            addRoundTrip(to: primary, on: shard)
            if running.transaction == nil {
                running.context.wrote(self[shard, primary].applied, on: shard, by: primary)
            }
            return self[shard].collections[name]
        }
        guard let member = try reader(on: shard, for: node) else {
            running.context.block(on: .noMember(shard, running.context.preference))
            return nil
        }
        addRoundTrip(to: member, on: shard)
        if let time, let kept = snapshotReads.collections(on: shard, at: time, now: now) { return kept[name] }
        guard let point = try point(of: member, on: shard, at: time) else {
            running.context.block(on: .behind(shard))
            return nil
        }
        return shards[shard.slot].collection(name, of: member, at: point)
    }

    private mutating func addRoundTrip(to member: Int, on shard: ShardID) {
        guard let node = running.context.node else { return }
        running.context.reads(from: .member(.shard(shard), member))
        running.context.addRoundTrip(2 * pathDelay(from: sender(of: node), to: .member(.shard(shard), member)))
    }

    mutating func reader(on shard: ShardID, for node: NodeAddress) throws(CommandError) -> Int? {
        guard case .member(shard, let member) = node else {
            return select(running.context.preference, on: shard, for: node)
        }
        let me = self[shard, member]
        guard me.isReadable else {
            throw CommandError(.notPrimaryOrSecondary, "node is not in primary or recovering state")
        }
        guard me.isPrimary || running.context.preference.mode != .primary || !running.context.hasPreference else {
            throw CommandError(.notPrimaryNoSecondaryOk, "not primary and secondaryOk=false")
        }
        return member
    }

    /// The point of a member's history that the read shows; nil if the member hasn't applied it yet.
    private mutating func point(
        of member: Int, on shard: ShardID, at time: BSONTimestamp?
    ) throws(CommandError) -> OpTime? {
        let (isPrimary, applied) = read(.shard(shard)) { ($0.members[member].isPrimary, $0.members[member].applied) }
        let committed = committed(of: member, on: shard)
        let level = running.context.concern.level ?? .local
        if level == .linearizable {
            guard isPrimary else {
                throw .notWritablePrimary("cannot satisfy linearizable read concern on non-primary node")
            }
            running.context.confirm(member, on: shard)
        }
        let seen = level == .majority || level == .snapshot ? min(committed, applied) : applied
        if let after = running.context.concern.afterClusterTime, seen.timestamp < newestEntry(at: after, on: shard) {
            return nil
        }
        guard level == .snapshot, let time else { return seen }
        guard newestEntry(at: time, on: shard) <= seen.timestamp else { return nil }
        let history = self[shard].history(of: member)
        let point = history.point(at: time, upTo: seen)
        // A calm set keeps no undo entries.
        let isKept = self[shard].replicaSet.isDisturbed && point.map { $0 >= history.undo.floor } ?? false
        guard let point, isKept || point == history.tip else {
            throw CommandError(
                .snapshotTooOld,
                "Read timestamp \(BSONValue.timestamp(time).serverText) is older than the oldest available "
                    + "timestamp.")
        }
        return point
    }

    /// The commit point, as far as a member knows.
    func committed(of member: Int, on shard: ShardID) -> OpTime {
        self[shard].replicaSet.isDisturbed ? self[shard, member].replication.committed : self[shard, member].applied
    }

    /// The newest entry at or before a cluster time: a member that has it has all entries up to that time.
    func newestEntry(at time: BSONTimestamp, on shard: ShardID) -> BSONTimestamp {
        self[shard].history.point(at: time, upTo: self[shard].history.tip)?.timestamp ?? BSONTimestamp(raw: 0)
    }

    /// The cluster time of a read with read concern snapshot, which its reply reports; nil for other levels.
    mutating func readTime(of targets: [ShardID]) -> BSONTimestamp? {
        guard running.context.concern.level == .snapshot else { return nil }
        if let time = running.context.concern.atClusterTime {
            running.context.reads(at: time)
            return transactions.spans.outside(time)
        }
        let time = transactions.spans.outside(snapshotTime(of: targets))
        running.context.reads(at: time)
        snapshotReads.keep(shards, at: time, now: now)
        return time
    }

    /// `atClusterTime` of a reply; nil unless the read concern is snapshot.
    var shownReadTime: BSONTimestamp? {
        guard running.context.concern.level == .snapshot else { return nil }
        return running.context.readTime ?? running.context.concern.atClusterTime ?? clock.latest
    }

    /// The shard with the oldest commit point; nil if none is disturbed.
    func slowest(of targets: [ShardID]) -> ShardID? {
        var found: (shard: ShardID, time: BSONTimestamp)?
        for shard in targets where self[shard].replicaSet.isDisturbed {
            guard let primary = self[shard].replicaSet.primary else { continue }
            let time = self[shard, primary].replication.committed.timestamp
            if found.map({ time < $0.time }) ?? true { found = (shard, time) }
        }
        return found?.shard
    }

    /// The newest cluster time at which all these shards have committed data.
    private func snapshotTime(of targets: [ShardID]) -> BSONTimestamp {
        targets.reduce(clock.latest) { time, shard in
            let set = self[shard].replicaSet
            guard set.isDisturbed, let primary = set.primary else { return time }
            let committed = set.members[primary].replication.committed
            return committed < self[shard].history.tip ? min(time, committed.timestamp) : time
        }
    }
}

extension History {
    /// The last point at or before a cluster time and `limit`; nil if the oplog does not reach back to it.
    func point(at time: BSONTimestamp, upTo limit: OpTime) -> OpTime? {
        if limit.timestamp <= time { return limit }
        if let point = oplog.newest(upTo: limit, where: { $0.timestamp <= time }) { return point }
        return root.timestamp <= time && !oplog.hasDropped ? root : nil
    }
}

extension CollectionEntry {
    /// A target shard that received a range after `time`, and so has no older versions of its documents.
    ///
    /// The recipient's and donor's oplog entries take the two clock ticks after `onCurrentShardSince`.
    func arrival(after time: BSONTimestamp, on targets: [ShardID]) -> ShardID? {
        chunks.chunks.first { time.raw < $0.onCurrentShardSince.raw &+ 2 && targets.contains($0.shard) }?.shard
    }
}

extension CommandError {
    static func staleChunkHistory(_ name: Namespace, _ time: BSONTimestamp) -> CommandError {
        CommandError(
            .snapshotTooOld, "Cannot find shardId the chunk belonged to at cluster time \(time.serverText) in \(name)")
    }
}
