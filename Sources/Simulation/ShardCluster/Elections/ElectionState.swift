package import SimKernel

/// A member's view of its peers, and its election timers. Kept in memory only, unlike its `Ballot`.
package struct ElectionState: Sendable, Hashable {
    /// Indexed like `ReplicaSet.members`.
    package internal(set) var peers: [Peer] = []
    /// When it starts an election, unless it hears from a primary before.
    var electionDue: Micros = .max
    /// A planned election against a primary of lower priority, or one that does not catch up.
    var takeover: Takeover?
    /// When it sends the next heartbeats.
    var heartbeatDue: Micros = .max
    /// When the pending election timer fires.
    var timerDue: Micros?
    var candidacy: Candidacy?
    /// It starts no election before this time, because of replSetFreeze or its own step-down.
    package internal(set) var frozenUntil: Micros = 0
    /// Elected, but not writable yet: it fetches newer entries from other members.
    package internal(set) var isCatchingUp = false
    /// Set by replSetMaintenance.
    var isInMaintenance = false
    /// Metrics of the last election that this member won.
    package internal(set) var candidate: CandidateMetrics?
    /// Metrics of the last real (not dry-run) vote request that this member answered.
    package internal(set) var participant: ParticipantMetrics?

    struct Takeover: Sendable, Hashable {
        var due: Micros
        var reason: ElectionReason
    }
}

/// What a member knows of another one from heartbeats.
package struct Peer: Sendable, Hashable {
    /// When its last heartbeat reply arrived.
    package internal(set) var lastAnswer: Micros?
    /// When its last heartbeat request arrived.
    package internal(set) var lastRequest: Micros?
    package internal(set) var isUp = true
    package internal(set) var report: HeartbeatReport
    package internal(set) var roundTrip: Micros = 0
    /// Why it is unreachable.
    package internal(set) var failure = ""

    /// Records the reply to the heartbeat that was sent at `since`.
    mutating func recordReply(_ report: HeartbeatReport, at now: Micros, since: Micros) {
        lastAnswer = now
        isUp = true
        if !failure.isEmpty { failure = "" }
        self.report = report
        roundTrip = (4 * roundTrip + now - since) / 5
    }
}

/// A member's own state, as sent in its heartbeats and heartbeat replies.
package struct HeartbeatReport: Sendable, Hashable {
    package let term: Int64
    package let role: Member.Role
    package let applied: OpTime
    package let durable: OpTime
    package let config: SetConfiguration.Version
    /// The newest point that is majority-committed, as far as the member knows.
    package let committed: OpTime

    var isPrimary: Bool { if case .primary = role { true } else { false } }
}

/// `electionCandidateMetrics.lastElectionReason` of replSetGetStatus.
package enum ElectionReason: String, Sendable, Hashable {
    case electionTimeout
    case priorityTakeover
    case catchupTakeover
    case stepUpRequest
    case stepUpRequestSkipDryRun
}

/// A member's running election.
struct Candidacy: Sendable, Hashable {
    let reason: ElectionReason
    /// Requests votes without raising the term.
    var isDryRun: Bool
    var term: Int64
    let startedAt: Micros
    let deadline: Micros
    /// Voters by index in `ReplicaSet.members`.
    var granted: Set<Int> = []
    var refused: Set<Int> = []
    /// The reason of the first refusal.
    var refusal: String?
    let priorPrimary: Int?
}

/// `electionCandidateMetrics` of replSetGetStatus.
package struct CandidateMetrics: Sendable, Hashable {
    package let reason: ElectionReason
    package let date: Micros
    package let term: Int64
    package let lastCommitted: OpTime
    package let lastSeen: OpTime
    package let votesNeeded: Int
    package let priority: Double
    package let timeoutMillis: Int64
    package let priorPrimary: Int?
    package internal(set) var newTermStart: Micros?
}

/// `electionParticipantMetrics` of replSetGetStatus.
package struct ParticipantMetrics: Sendable, Hashable {
    package let votedFor: Bool
    package let term: Int64
    package let date: Micros
    package let candidate: Int
    package let reason: String
    package let applied: OpTime
    package let priority: Double
}

/// A member's term and last vote, which survive a restart.
package struct Ballot: Sendable, Hashable {
    /// The newest term that it knows.
    package internal(set) var term: Int64 = 1
    /// The term of its last vote, which is written to disk before it is sent.
    package internal(set) var votedIn: Int64 = 0
    package internal(set) var votedFor: Int?
}
