import QueryLanguage
import SimKernel

/// Effects of a primary's host faults on its writes.
extension Cluster {
    /// - Throws: OutOfDiskSpace (14031) while the primary's disk is full.
    func requireDiskSpace(on shard: ShardID) throws(CommandError) {
        guard !network.hasNoFaults, network.hasFullDisk(.member(.shard(shard), self[shard].acting)) else { return }
        throw CommandError(
            .outOfDiskSpace, "available disk space of 0 bytes is less than required minimum of 524288000")
    }

    /// How much longer than usual a write waits for its primary's journal, because of a slow disk.
    func journalDelay(of place: OperationContext.Written, _ concern: WriteConcern) -> Micros {
        guard !network.hasNoFaults, needsJournal(concern, on: place.shard) else { return 0 }
        return onDisk(ReplicationTimes.batch, of: place.member, on: place.shard) - ReplicationTimes.batch
    }

    func needsJournal(_ concern: WriteConcern, on shard: ShardID) -> Bool {
        concern.journal == true || !self[shard].replicaSet.primaryAcknowledges(concern)
    }

    /// The time on the clock of a shard's primary.
    func wallClock(on shard: ShardID) -> Micros {
        network.hasNoFaults ? now : max(0, now + network.clockOffset(.member(.shard(shard), self[shard].acting)))
    }
}
