import SimKernel

extension Cluster {
    /// Ends a process without a shutdown: it loses what it had only in memory.
    mutating func kill(_ member: Int, in set: SetRef) {
        disturb(set)
        self[set].kill(member, at: now)
        processes.forget(self[set, member].host)
        logs.processEnded(at: self[set, member].host)
        addToTimeline(.memberDown, set, member)
        guard case .shard(let shard) = set else { return }
        self[set].loseUnjournaledEntries(of: member)
        retryWaitingCommands(on: shard)
    }

    /// Starts a process on its old data files; `processUp` follows when they are open.
    mutating func restart(_ member: Int, in set: SetRef) {
        disturb(set)
        membershipChanges += 1
        let hasFinishedStartup = process(of: member, in: set)?.readyAt == now
        schedule(.processUp(set, UInt8(member)), after: hasFinishedStartup ? 0 : ElectionTimes.processStart)
    }

    /// Finishes the startup of a process, which has now loaded its configuration.
    mutating func processUp(_ member: Int, in set: SetRef) {
        // The process may have been stopped again meanwhile.
        if servers.isInUse, process(of: member, in: set)?.isListening != true { return }
        guard servers.isInUse || HostNames.resolves(self[set, member].host) else { return }
        guard self[set, member].isDown, !isOutsideConfiguration(member, in: set) else { return }
        self[set].start(member, at: now)
        addToTimeline(.memberUp, set, member)
        resetElectionState(of: member, in: set)
        if case .startingUp = self[set, member].role { startInitialSync(of: member, in: set) }
        if case .shard(let shard) = set { fetchFromSyncSource(member, on: shard) }
    }

    /// Resets a member after a start: it has heard from no peer, and waits a full election timeout before running for
    /// election.
    mutating func resetElectionState(of member: Int, in set: SetRef) {
        disturb(set)
        let peers = self[set].members.indices.map { newPeer($0, of: member, in: set, isUp: false) }
        self[set].resetElectionState(of: member, to: ElectionState(peers: peers))
        scheduleHeartbeats(of: member, in: set, after: 0)
        postponeElection(of: member, in: set)
    }

    /// What a member knows of another one before their first heartbeat.
    func newPeer(_ other: Int, of member: Int, in set: SetRef, isUp: Bool, lastAnswer: Micros? = nil) -> Peer {
        let roundTrip = 2 * pathDelay(from: .member(set, member), to: .member(set, other))
        return Peer(lastAnswer: lastAnswer, isUp: isUp, report: self[set, other].report, roundTrip: roundTrip)
    }

    /// Pauses a process, like SIGSTOP.
    mutating func pause(_ member: Int, in set: SetRef) {
        disturb(set)
        self[set].pause(member)
    }

    /// Resumes a process, like SIGCONT. Its overdue timers fire.
    mutating func resume(_ member: Int, in set: SetRef) {
        disturb(set)
        self[set].resume(member)
        scheduleElectionTimer(of: member, in: set)
        guard self[set, member].election.isCatchingUp else { return }
        schedule(.catchUpPoll(set, UInt8(member), round: round(of: set)), after: 0)
    }
}
