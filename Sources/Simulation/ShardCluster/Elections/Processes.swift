import SimKernel

extension Cluster {
    /// Ends a process without a shutdown: it loses what it had only in memory.
    mutating func kill(_ member: Int, in set: SetRef) {
        disturb(set)
        self[set].members[member].role = .down(since: now)
        self[set].members[member].isPaused = false
        let peers = self[set].members[member].election.peers
        self[set].members[member].election = ElectionState()
        self[set].members[member].election.peers = peers
        processes.forget(self[set].members[member].host)
        addToTimeline(.memberDown, set, member)
        processEnded(member, in: set)
    }

    /// Starts a process on its old data files; `processUp` follows when they are open.
    mutating func restart(_ member: Int, in set: SetRef) {
        disturb(set)
        schedule(.processUp(set, UInt8(member)), after: ElectionTimes.processStart)
    }

    /// Finishes the startup of a process, which has now loaded its configuration.
    mutating func processUp(_ member: Int, in set: SetRef) {
        guard self[set].members[member].isDown else { return }
        self[set].members[member].startedAt = now
        let own = self[set].members[member]
        let hasData = own.applied != .none
        self[set].members[member].role =
            own.isArbiter ? .arbiter : hasData ? .secondary(syncSource: nil) : .startingUp(since: now)
        addToTimeline(.memberUp, set, member)
        resetElectionState(of: member, in: set)
        if !own.isArbiter, !hasData { startInitialSync(of: member, in: set) }
        processStarted(member, in: set)
    }

    /// Resets a member after a start: it has heard from no peer, and waits a full election timeout before running for
    /// election.
    mutating func resetElectionState(of member: Int, in set: SetRef) {
        disturb(set)
        var election = ElectionState()
        for other in self[set].members.indices {
            var peer = Peer(report: report(of: other, in: set))
            peer.isUp = false
            peer.roundTrip = 2 * pathDelay(from: .member(set, member), to: .member(set, other))
            election.peers.append(peer)
        }
        self[set].members[member].election = election
        scheduleHeartbeats(of: member, in: set, after: 0)
        postponeElection(of: member, in: set)
    }

    /// Pauses a process, like SIGSTOP.
    mutating func pause(_ member: Int, in set: SetRef) {
        disturb(set)
        self[set].members[member].isPaused = true
    }

    /// Resumes a process, like SIGCONT. Its overdue timers fire.
    mutating func resume(_ member: Int, in set: SetRef) {
        disturb(set)
        self[set].members[member].isPaused = false
        self[set].members[member].election.timerDue = nil
        scheduleElectionTimer(of: member, in: set)
        guard self[set].members[member].election.isCatchingUp else { return }
        schedule(.catchUpPoll(set, UInt8(member), round: self[set].disturbance.round), after: 0)
    }
}
