import SimKernel

extension Cluster {
    /// Sends a message, which a fault may drop.
    mutating func send(_ body: Message.Body, from: Int, to: Int, in set: SetRef) {
        guard let delay = delay(from: .member(set, from), to: .member(set, to)) else { return }
        let place = write(set) { $0.disturbance.messages.post(Message(from: from, to: to, body: body)) }
        schedule(.message(set, place: UInt32(place), round: round(of: set)), after: delay)
    }

    /// Sends a member's heartbeats at the end of its heartbeat interval.
    mutating func sendHeartbeats(of member: Int, in set: SetRef, round: UInt32) {
        guard isCurrentRound(round, of: set), self[set, member].sendsHeartbeats(at: now) else { return }
        scheduleHeartbeats(of: member, in: set, after: contactInterval(read(set) { $0.settings(of: member) }))
        guard !self[set, member].isPaused else { return }
        if servers.isInUse { noteState(of: member, in: set) }
        sendHeartbeatsToAll(member, in: set)
        if read(set, { $0.primary }) == member { settle(set) }
    }

    /// On a server, replication also keeps members in contact, twice per election timeout. More heartbeats stand in for
    /// that where the regular ones would come too late.
    func contactInterval(_ settings: SetSettings) -> Micros {
        let margin: Micros = .milliseconds(100)
        guard settings.electionTimeout < settings.heartbeatInterval + margin else { return settings.heartbeatInterval }
        return min(settings.heartbeatInterval, max(margin, settings.electionTimeout / 2))
    }

    /// Schedules the next round of heartbeats, which replaces a pending one.
    mutating func scheduleHeartbeats(of member: Int, in set: SetRef, after span: Micros) {
        let due = now + span
        write(set) { $0.scheduleHeartbeats(of: member, at: due) }
        schedule(.heartbeatDue(set, UInt8(member), round: round(of: set)), after: span)
    }

    mutating func sendHeartbeatsToAll(_ member: Int, in set: SetRef) {
        let (report, configuration) = read(set) { ($0.members[member].report, $0.configuration(of: member)) }
        for entry in configuration.entries where entry.member != member {
            detectUnreachable(entry.member, at: member, in: set, after: configuration.settings.heartbeatTimeout)
            send(.heartbeat(report), from: member, to: entry.member, in: set)
        }
    }

    /// Marks a peer as down: at once if its host refuses the connection, after the timeout if it does not respond.
    private mutating func detectUnreachable(_ other: Int, at member: Int, in set: SetRef, after timeout: Micros) {
        let failure: String
        if self[set, other].isDown, network.isOpen(from: .member(set, member), to: .member(set, other)) {
            let host = self[set, other].address
            failure = "Error connecting to \(host) :: caused by :: onInvoke :: caused by :: Connection refused"
        } else {
            guard now - (self[set, member].election.peers[other].lastAnswer ?? 0) >= timeout else { return }
            failure = "Couldn't get a connection within the time limit"
        }
        notePeer(other, as: nil, at: member, in: set)
        write(set) { $0.loseContact(to: other, at: member, because: failure) }
    }

    func round(of set: SetRef) -> UInt32 { read(set) { $0.disturbance.round } }

    /// False for events of an earlier disturbance and those of a set that is calm now.
    func isCurrentRound(_ round: UInt32, of set: SetRef) -> Bool { read(set) { $0.isCurrentRound(round) } }

    mutating func deliver(_ place: Int, in set: SetRef, round: UInt32) {
        let arrived = write(set) { (set) -> Message? in
            guard set.isCurrentRound(round), let message = set.disturbance.messages.take(place) else { return nil }
            return set.members[message.to].isResponsive && set.members[message.to].role != .removed ? message : nil
        }
        guard let message = arrived else { return }
        switch message.body {
        case .heartbeat(let report): answerHeartbeat(report, message, in: set)
        case .heartbeatReply(let report, let since): receiveHeartbeatReply(report, message, since: since, in: set)
        case .voteRequest(let request): answer(request, message, in: set)
        case .vote(let vote): count(vote, message, in: set)
        case .stepUp: stepUp(message.to, in: set)
        }
    }

    private mutating func answerHeartbeat(_ report: HeartbeatReport, _ message: Message, in set: SetRef) {
        let (member, other) = (message.to, message.from)
        let now = now
        write(set) { $0.receiveHeartbeat(message, at: now) }
        learnTerm(report.term, at: member, in: set)
        adopt(report.config, at: member, in: set)
        if report.isPrimary, isNewPrimary(other, of: report.term, at: member, in: set) {
            scheduleHeartbeats(of: member, in: set, after: 0)
        }
        let sent = now - pathDelay(from: .member(set, other), to: .member(set, member))
        send(.heartbeatReply(self[set, member].report, since: sent), from: member, to: other, in: set)
    }

    /// Whether `primary` is new to this member, which then sends heartbeats at once, as the server does: "Restarting
    /// heartbeats after learning of a new primary".
    private func isNewPrimary(_ primary: Int, of term: Int64, at member: Int, in set: SetRef) -> Bool {
        !self[set, member].isPrimary && term == self[set, member].ballot.term
            && knownPrimary(of: member, in: set) != primary
    }

    private mutating func receiveHeartbeatReply(
        _ report: HeartbeatReport, _ message: Message, since: Micros, in set: SetRef
    ) {
        let (member, other) = (message.to, message.from)
        let now = now
        notePeer(other, as: report.role, at: member, in: set)
        write(set) { $0.receiveReply(report, message, at: now, since: since) }
        learnTerm(report.term, at: member, in: set)
        learnProgress(report, of: other, at: member, in: set)
        learnCommitPoint(report.committed, byHeartbeatAt: member, in: set)
        adopt(report.config, at: member, in: set)
        guard report.isPrimary, report.term == self[set, member].ballot.term, !self[set, member].isPrimary else {
            return
        }
        postponeElection(of: member, in: set)
        considerTakeover(by: member, from: other, report, in: set)
    }

    /// Adopts a newer term; a primary of an older one steps down.
    mutating func learnTerm(_ term: Int64, at member: Int, in set: SetRef) {
        guard term > self[set, member].ballot.term else { return }
        self[set].learnTerm(term, at: member)
        if self[set, member].isPrimary { stepDown(member, in: set, because: "a newer term, \(term), was seen") }
        if let candidacy = self[set, member].election.candidacy, candidacy.term < term {
            lose(member, in: set, because: "a newer term, \(term), was seen")
        }
    }

    /// Installs a newer configuration that a heartbeat mentioned.
    private mutating func adopt(_ version: SetConfiguration.Version, at member: Int, in set: SetRef) {
        guard self[set, member].installed < version,
            let configuration = self[set].configurations.last(where: { $0.version == version })
        else { return }
        self[set].install(configuration, at: member)
        configurationChanged(at: member, in: set)
    }
}

extension Member {
    fileprivate func sendsHeartbeats(at now: Micros) -> Bool {
        role != .removed && !isDown && election.heartbeatDue == now
    }

    var report: HeartbeatReport {
        HeartbeatReport(
            term: ballot.term, role: role, applied: applied, durable: durable, config: installed,
            committed: replication.committed)
    }
}

extension ReplicaSet {
    fileprivate func isCurrentRound(_ round: UInt32) -> Bool { isDisturbed && disturbance.round == round }
}
