import BSON
import SimKernel

/// How the members of a disturbed set fetch the oplog.
extension Cluster {
    mutating func wrote(_ point: OpTime, on shard: ShardID) {
        let writer = shards[shard.slot].acting
        running.context.wrote(point, on: shard, by: writer)
        if shards[shard.slot].replicaSet.write(point, by: writer) {
            schedule(.flushed(shard, member: UInt8(writer)), after: ReplicationTimes.journal)
        }
        wakeFollowers(of: writer, on: shard)
    }

    /// Wakes the members that sync from `source`, and those without a sync source, so that they fetch new entries.
    private mutating func wakeFollowers(of source: Int, on shard: ShardID) {
        for member in shards[shard.slot].replicaSet.members.indices where member != source {
            let present = self[shard, member].syncSource
            if present == nil || present == source { fetchFromSyncSource(member, on: shard) }
        }
    }

    /// Starts fetching a batch if the sync source has newer entries.
    mutating func fetchFromSyncSource(_ member: Int, on shard: ShardID) {
        guard !self[shard, member].isPrimary, canFetch(member, on: shard) else { return }
        let source = syncSource(of: member, on: shard).map {
            sourceWithLongerOplog(than: $0, for: member, on: shard) ?? $0
        }
        shards[shard.slot].replicaSet.sync(member, from: source)
        if let source { fetch(member, from: source, on: shard) }
    }

    mutating func fetch(_ member: Int, from source: Int, on shard: ShardID) {
        guard canFetch(member, on: shard), let delay = linkDelay(on: shard, from: source, to: member) else { return }
        guard self[shard, member].applied < self[shard, source].applied else {
            return sendCommitPoint(by: source, to: member, on: shard, delay)
        }
        if stopIfTooStale(member, for: source, on: shard) { return }
        guard hasNotDiverged(member, from: source, on: shard) else {
            return self[shard, member].isPrimary ? () : startRollback(of: member, from: source, on: shard)
        }
        guard let (end, count) = nextBatch(of: member, from: source, on: shard) else { return }
        guard count >= 0 else { return startResync(of: member, on: shard) }
        var work = ReplicationTimes.batch + Micros(count) * ReplicationTimes.entry
        if topology.limitsApplyRate {
            let start = self[shard, member].applied
            let bytes = shards[shard.slot].read(self[shard, source].history) { $0.oplog.size(after: start, upTo: end) }
            work += bytes / ReplicationTimes.appliedBytesPerMicrosecond
        }
        let span = onDisk(work, of: member, on: shard)
        let batch = shards[shard.slot].replicaSet.start(
            .init(source: source, end: end, duration: delay + span), by: member)
        schedule(.applied(shard, member: UInt8(member), batch: batch), after: delay + span)
    }

    private func canFetch(_ member: Int, on shard: ShardID) -> Bool {
        self[shard, member].canFetch && !network.hasFullDisk(.member(.shard(shard), member))
    }

    /// Whether another member's history contains a member's last entry, so that it can fetch without a rollback.
    func hasNotDiverged(_ member: Int, from other: Int, on shard: ShardID) -> Bool {
        let history = self[shard, other].history
        if self[shard, member].history == history { return true }
        let point = self[shard, member].applied
        return shards[shard.slot].read(history) { $0.contains(point) }
    }

    /// The next batch's last entry and size; nil if there is none yet, -1 if the source's oplog no longer has the entries.
    private func nextBatch(of member: Int, from source: Int, on shard: ShardID) -> (end: OpTime, count: Int)? {
        let from = self[shard, member].applied
        let end = self[shard, source].applied
        let delay = self[shard, member].settings.secondaryDelaySecs
        let limitsBytes = topology.limitsApplyRate
        return shards[shard.slot].read(self[shard, source].history) { history in
            guard history.oplog.covers(from: from) else { return (.none, -1) }
            var maximum = ReplicationTimes.batchEntries
            if limitsBytes {
                maximum = min(maximum, history.oplog.count(after: from, filling: ReplicationTimes.batchBytes))
            }
            guard delay > 0 else { return history.oplog.batch(after: from, upTo: end, maximum: maximum) }
            let newestAllowed = VirtualDate.seconds(now) - delay
            func due(among count: Int) -> ArraySlice<OpTime> {
                let times = history.oplog.times(after: from, upTo: end, maximum: count) ?? []
                return times.prefix { Int64($0.timestamp.seconds) <= newestAllowed }
            }
            // This runs every second, and usually at most one entry is due.
            var old = due(among: 2)
            if old.count == 2 { old = due(among: maximum) }
            return old.last.map { ($0, old.count) }
        }
    }

    mutating func endBatch(_ batch: UInt16, of member: Int, on shard: ShardID) {
        guard self[shard, member].replication.batch == batch, let fetch = self[shard, member].replication.fetching
        else { return }
        shards[shard.slot].replicaSet.endFetch(of: member)
        guard canFetch(member, on: shard), isLinked(member, fetch.source, on: shard),
            self[shard, fetch.source].applied >= fetch.end,
            hasNotDiverged(member, from: fetch.source, on: shard)
        else { return }
        let history = self[shard, fetch.source].history
        guard shards[shard.slot].read(history, { $0.contains(fetch.end) }) else { return }
        let changesHistory = self[shard, member].history != history
        shards[shard.slot].replicaSet.apply(upTo: fetch.end, of: history, at: member)
        if changesHistory { shards[shard.slot].dropEmptyBranches() }
        let committed = self[shard, fetch.source].replication.committed
        learnTerm(self[shard, fetch.source].ballot.term, at: member, in: .shard(shard))
        learnCommitPoint(committed, member, on: shard)
        report(from: member, on: shard)
        fetchFromSyncSource(member, on: shard)
        wakeFollowers(of: member, on: shard)
        retryWaitingCommands(on: shard)
    }

    /// Every second: members select a new sync source if necessary, and unneeded undo entries are dropped.
    mutating func runMaintenance(on shard: ShardID) {
        guard self[shard].replicaSet.isDisturbed else { return }
        if self[shard].state == .removed {
            shards[shard.slot].replicaSet.becomeCalm()
            return becameCalm(.shard(shard))
        }
        for member in self[shard].replicaSet.members.indices {
            fetchFromSyncSource(member, on: shard)
            report(from: member, on: shard)
        }
        if shards[shard.slot].replicaSet.members.contains(where: {
            $0.settings.secondaryDelaySecs > 0 && $0.isConfigured
        }) {
            recordNoopIfIdle(on: shard)
        }
        trimUndo(on: shard)
        retryWaitingCommands(on: shard)
        schedule(.maintenance(shard), after: ReplicationTimes.maintenanceInterval)
    }

    mutating func schedule(_ event: ReplicationEvent, after span: Micros) {
        events.schedule(.replication(event), at: now + span)
    }
}

extension Member {
    fileprivate var canFetch: Bool {
        switch role {
        case .primary, .secondary, .recovering: break
        default: return false
        }
        return isDataBearing && isResponsive && replication.fetching == nil && !replication.isHalted
    }
}
