import SimKernel

extension Cluster {
    /// A member has installed a configuration, which may no longer contain it.
    mutating func configurationChanged(at member: Int, in set: SetRef) {
        let configuration = self[set].configuration(of: member)
        guard configuration.entry(of: member) != nil else {
            if self[set].members[member].isPrimary {
                stepDown(member, in: set, because: "it was removed from the configuration")
            }
            self[set].members[member].role = .removed
            return
        }
        scheduleElectionTimer(of: member, in: set)
    }

    /// Schedules the end of an initial sync, by the size of the set's data.
    mutating func startInitialSync(of member: Int, in set: SetRef) {
        var bytes: Int64 = 0
        if case .shard(let shard) = set { bytes = self[shard].dataBytes }
        schedule(
            .initialSyncEnds(set, UInt8(member)),
            after: ElectionTimes.initialSyncStart + bytes / ElectionTimes.initialSyncBytesPerMicrosecond)
    }

    /// Completes an initial sync, or retries later if the member is down or has no sync source.
    mutating func endInitialSync(of member: Int, in set: SetRef) {
        guard case .startingUp(let start) = self[set].members[member].role else { return }
        switch set {
        case .shard(let shard):
            guard self[set].members[member].isResponsive, syncSource(of: member, on: shard) != nil else {
                return schedule(.initialSyncEnds(set, UInt8(member)), after: ElectionTimes.initialSyncStart)
            }
            recover(member, since: start, on: shard)
        case .config:
            if let primary = self[set].primary {
                self[set].members[member].applied = self[set].members[primary].applied
                self[set].members[member].durable = self[set].members[primary].durable
            }
            self[set].members[member].role = .secondary(syncSource: nil)
        }
        addToTimeline(.synced, set, member)
        postponeElection(of: member, in: set)
    }
}
