import BSON
import SimKernel

extension Cluster {
    /// A member has installed a configuration, which may no longer contain it.
    mutating func configurationChanged(at member: Int, in set: SetRef) {
        let configuration = self[set].configuration(of: member)
        guard configuration.entry(of: member) != nil else {
            if self[set, member].isPrimary {
                stepDown(member, in: set, because: "it was removed from the configuration")
            }
            return self[set].remove(member)
        }
        guard contactInterval(configuration.settings) < configuration.settings.heartbeatInterval else {
            return scheduleElectionTimer(of: member, in: set)
        }
        // The last heartbeats may be older than the new timeout.
        scheduleHeartbeats(of: member, in: set, after: 0)
        setElectionTimer(of: member, in: set, to: now + configuration.settings.electionTimeout)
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
        guard self[set].members.indices.contains(member), case .startingUp(let start) = self[set, member].role else {
            return
        }
        switch set {
        case .shard(let shard):
            guard self[set, member].isResponsive, initialSyncSource(of: member, on: shard) != nil else {
                return schedule(.initialSyncEnds(set, UInt8(member)), after: ElectionTimes.initialSyncStart)
            }
            recover(member, since: start, on: shard)
        case .config:
            self[set].copyPrimary(to: member)
            self[set].becomeSecondary(member)
        }
        addToTimeline(.synced, set, member)
        postponeElection(of: member, in: set)
    }

    /// Installs a new configuration on the member that wrote it; the others learn it from heartbeats.
    mutating func adopt(_ configuration: SetConfiguration, at member: Int, in set: SetRef) {
        disturb(set)
        let before = self[set].members.map(\.isConfigured)
        let voters = self[set].syncedVoters
        self[set].install(configuration, at: member)
        addToTimeline(.reconfigured(version: configuration.version.number), set, member)
        for index in self[set].members.indices {
            learnPeers(index, in: set)
            let isNew = self[set, index].installed.number == 0 || !before[index]
            if isNew, self[set, index].isConfigured { join(index, configuration, in: set) }
            if before[index], !self[set, index].isConfigured { addToTimeline(.memberRemoved, set, index) }
        }
        if case .shard(let shard) = set {
            riskHistory.noteReconfiguration(of: shard, from: voters, to: self[set].syncedVoters, at: now)
        }
        configurationChanged(at: member, in: set)
        if self[set, member].isResponsive { sendHeartbeatsToAll(member, in: set) }
    }

    /// Adds an entry to `peers` for each member that is new to the set.
    private mutating func learnPeers(_ member: Int, in set: SetRef) {
        for other in self[set].members.indices.dropFirst(self[set, member].election.peers.count) {
            let peer = newPeer(other, of: member, in: set, isUp: true, lastAnswer: now)
            self[set].addPeer(peer, at: member)
        }
    }

    /// A new member starts an initial sync, unless it is an arbiter.
    private mutating func join(_ member: Int, _ configuration: SetConfiguration, in set: SetRef) {
        self[set].install(configuration, at: member)
        addToTimeline(.memberAdded, set, member)
        guard !self[set, member].isDown else { return }
        self[set].admit(member, in: configuration.version.term, at: now)
        resetElectionState(of: member, in: set)
        if self[set, member].hasStaleFiles, case .shard(let shard) = set {
            let history = self[shard].history.id
            self[set].follow(history, member)
            return self[set].markTooStale(member, keepsFiles: true)
        }
        if !self[set, member].isArbiter { startInitialSync(of: member, in: set) }
    }
}
