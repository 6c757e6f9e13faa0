import SimKernel

/// The event simulation of a disturbed set.
package struct Disturbance: Sendable, Hashable {
    var messages = MessagesInFlight()
    /// Incremented each time the set becomes disturbed; events of an earlier round are ignored.
    var round: UInt32 = 0
    /// When the set last became healthy. It becomes calm `ElectionTimes.settling` later.
    var settledSince: Micros?
}

extension Cluster {
    /// Simulates a set's heartbeats, elections and replication event by event until it has settled again. A healthy set
    /// costs no events: its secondaries have every write at once.
    ///
    /// If the set is already disturbed, only its settling time starts again.
    package mutating func disturb(_ set: SetRef) {
        self[set].disturbance.settledSince = nil
        guard !self[set].isDisturbed else { return }
        self[set].becomeDisturbed()
        for member in self[set].members.indices where !self[set, member].isDown {
            initializeElectionState(of: member, in: set)
        }
        becameDisturbed(set)
    }

    /// Fills in a member's heartbeat data as if heartbeats had been sent all the time, the last ones within one interval.
    private mutating func initializeElectionState(of member: Int, in set: SetRef) {
        let settings = self[set].configuration.settings
        let previous = self[set, member].election
        var election = ElectionState(
            frozenUntil: previous.frozenUntil, candidate: previous.candidate, participant: previous.participant)
        for other in self[set].members.indices {
            let heard = max(0, now - Micros(generator.below(UInt64(max(1, contactInterval(settings))))))
            var peer = newPeer(other, of: member, in: set, isUp: !self[set, other].isDown, lastAnswer: heard)
            peer.lastRequest = heard
            election.peers.append(peer)
        }
        if self[set].isAlone(member) {
            election.electionDue = max(now, election.frozenUntil)
        } else {
            let heard = self[set].primary.flatMap { election.peers[$0].lastAnswer } ?? now
            election.electionDue = heard + settings.electionTimeout + electionJitter(in: set)
        }
        self[set].resetElectionState(of: member, to: election)
        let first = Micros(generator.below(UInt64(max(1, contactInterval(settings)))))
        scheduleHeartbeats(of: member, in: set, after: first)
        scheduleElectionTimer(of: member, in: set)
    }

    /// Disturbs a set with members in several regions. Such a set is never calm, because its members always lag.
    mutating func disturbIfMultiRegion(_ set: SetRef) {
        if !canBeCalm(set) { disturb(set) }
    }

    /// Makes a set calm (stops simulating it event by event) once it has been healthy for `ElectionTimes.settling`.
    mutating func settle(_ set: SetRef) {
        guard disturbanceReason(of: set) == nil else {
            self[set].disturbance.settledSince = nil
            return
        }
        guard let since = self[set].disturbance.settledSince else {
            self[set].disturbance.settledSince = now
            return
        }
        guard now - since >= ElectionTimes.settling else { return }
        self[set].becomeCalm()
        becameCalm(set)
    }

    /// Why a set cannot become calm; nil if it can. A calm set has all members up and caught up, one primary that all of
    /// them know, no member of higher priority, and no fault.
    package func disturbanceReason(of set: SetRef) -> String? {
        let (members, version) = read(set) { ($0.members, $0.configuration.version) }
        guard let primary = read(set, { $0.primary }) else { return "there is no primary" }
        if members[primary].election.isCatchingUp { return "the primary catches up" }
        guard canBeCalm(set) else { return "there is a fault, a delayed member or a member in another region" }
        for index in members.indices where members[index].isConfigured {
            if let reason = Self.disturbanceReason(of: index, under: primary, members, version) {
                return "\(reason): \(members[index].host)"
            }
        }
        return isCaughtUp(set) ? nil : "not all members have caught up with the primary's commit point"
    }

    private static func disturbanceReason(
        of index: Int, under primary: Int, _ members: [Member], _ version: SetConfiguration.Version
    ) -> String? {
        guard members[index].isResponsive else { return "a member does not respond" }
        guard members[index].ballot.term == members[primary].ballot.term else { return "a member is in another term" }
        guard members[index].installed == version else { return "a member has an old configuration" }
        if members[index].election.candidacy != nil { return "a member stands for election" }
        if members[index].priority > members[primary].priority, members[index].votes > 0 {
            return "a member has a better priority"
        }
        switch members[index].role {
        case .primary where index != primary: return "a member believes that it is primary"
        case .startingUp, .recovering, .rollback, .down, .removed: return "a member is not a secondary"
        case .primary, .secondary, .arbiter: break
        }
        guard index == primary || members[index].election.peers[primary].report.isPrimary else {
            return "a member has not heard of the primary"
        }
        return nil
    }

    /// False while a member has a fault or a configured delay, or the members are in several regions.
    private func canBeCalm(_ set: SetRef) -> Bool {
        let members = read(set) { $0.members }
        for fault in network.faults where touches(fault, set) { return false }
        var first: String?
        for index in members.indices where members[index].isConfigured {
            if members[index].settings.secondaryDelaySecs != 0 { return false }
            let region = region(of: .member(set, index))
            if let first, first != region { return false }
            first = region
        }
        return true
    }

    /// Whether a fault affects one of a set's members.
    func touches(_ fault: Fault, _ set: SetRef) -> Bool {
        fault.kind.nodes.contains { node in
            if case .member(set, _) = node { true } else { false }
        }
    }
}
