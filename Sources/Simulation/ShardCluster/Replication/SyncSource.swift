import BSON
import SimKernel

extension Cluster {
    /// The current sync source while it is suitable, otherwise the nearest member that is ahead.
    ///
    /// Ties go to the primary, then to the first member of the set. A source must not lag more than
    /// `ReplicationTimes.maxSyncSourceLagSeconds` behind the best one.
    func syncSource(of member: Int, on shard: ShardID) -> Int? {
        let members = shards[shard.slot].replicaSet.members
        let applied = members[member].applied
        let oldest = oldestSource(of: member, on: shard)
        if let present = members[member].syncSource, members.indices.contains(present),
            members[present].applied >= applied,
            members[present].applied.timestamp.seconds >= oldest, isSuitableSource(present, for: member, on: shard)
        {
            return present
        }
        var best: (member: Int, rank: (Micros, Int))?
        for candidate in members.indices
        where members[candidate].applied > applied && members[candidate].applied.timestamp.seconds >= oldest
            && isSuitableSource(candidate, for: member, on: shard)
        {
            let delay = pathDelay(from: .member(.shard(shard), candidate), to: .member(.shard(shard), member))
            let rank = (delay, members[candidate].isPrimary ? 0 : 1)
            if best.map({ rank < $0.rank }) ?? true { best = (candidate, rank) }
        }
        return best?.member
    }

    /// Another source if the chosen one has overwritten the entries that a member needs next.
    func sourceWithLongerOplog(than source: Int, for member: Int, on shard: ShardID) -> Int? {
        let applied = self[shard, member].applied
        guard self[shard, source].oplog != nil, !oplogCovers(applied, at: source, on: shard) else { return nil }
        return self[shard].replicaSet.members.indices.first {
            self[shard, $0].applied > applied && isSuitableSource($0, for: member, on: shard)
                && oplogCovers(applied, at: $0, on: shard)
        }
    }

    /// A member that is added to an idle set again is behind no other member, and copies the primary.
    func initialSyncSource(of member: Int, on shard: ShardID) -> Int? {
        if let source = syncSource(of: member, on: shard) { return source }
        guard let primary = self[shard].replicaSet.primary,
            self[shard, primary].applied == self[shard, member].applied
        else { return nil }
        return isSuitableSource(primary, for: member, on: shard) ? primary : nil
    }

    /// The earliest time, in seconds, that a source's last entry may have; 0 if no member lags far behind.
    private func oldestSource(of member: Int, on shard: ShardID) -> UInt32 {
        let members = shards[shard.slot].replicaSet.members
        let (newest, least) = members.indices.reduce(into: (UInt32.min, UInt32.max)) { bounds, other in
            guard members[other].isReadable else { return }
            bounds.0 = max(bounds.0, members[other].applied.timestamp.seconds)
            bounds.1 = min(bounds.1, members[other].applied.timestamp.seconds)
        }
        guard newest > least &+ ReplicationTimes.maxSyncSourceLagSeconds else { return 0 }
        let reached = members.indices.filter { isSuitableSource($0, for: member, on: shard) }
        let best = reached.map { members[$0].applied.timestamp.seconds }.max() ?? 0
        return best > ReplicationTimes.maxSyncSourceLagSeconds ? best - ReplicationTimes.maxSyncSourceLagSeconds : 0
    }

    /// Whether `source` is readable, reachable, and no more restricted (hidden, delayed, without indexes) than the
    /// member.
    private func isSuitableSource(_ source: Int, for member: Int, on shard: ShardID) -> Bool {
        let members = shards[shard.slot].replicaSet.members
        if !members[source].isPrimary, !shards[shard.slot].replicaSet.configuration.settings.chainingAllowed {
            return false
        }
        guard source != member, members[source].isReadable, isLinked(source, member, on: shard) else { return false }
        if members[source].settings.hidden, !members[member].settings.hidden { return false }
        if !members[source].settings.buildIndexes, members[member].settings.buildIndexes { return false }
        if members[source].settings.secondaryDelaySecs > members[member].settings.secondaryDelaySecs { return false }
        return !isUpstream(source, by: member, in: members)
    }

    /// Whether a member's chain of sync sources contains `origin`, which would make a cycle.
    private func isUpstream(_ member: Int, by origin: Int, in members: [Member]) -> Bool {
        var place = member
        for _ in members.indices {
            guard let next = members[place].syncSource, members.indices.contains(next) else { return false }
            if next == origin { return true }
            place = next
        }
        return true
    }

    /// Whether two members of a shard reach each other.
    func isLinked(_ a: Int, _ b: Int, on shard: ShardID) -> Bool {
        let (from, to) = (NodeID.member(.shard(shard), a), NodeID.member(.shard(shard), b))
        return isResponsive(from) && reaches(from, to)
    }

    /// How long a message takes; nil if it does not arrive.
    mutating func linkDelay(on shard: ShardID, from: Int, to: Int) -> Micros? {
        delay(from: .member(.shard(shard), from), to: .member(.shard(shard), to))
    }

    /// The duration of disk work that takes `span` on a healthy disk.
    func onDisk(_ span: Micros, of member: Int, on shard: ShardID) -> Micros {
        if network.hasNoFaults { return span }
        return Micros(Double(span) * network.diskFactor(.member(.shard(shard), member)))
    }
}
