/// A primary and its replicas at one moment: a MongoDB replica set, or a PostgreSQL or Redis database.
///
/// Members are referred to by their index in `members`, and times are in seconds.
package struct ReplicaGroup: Sendable, Equatable {
    package enum Engine: String, Sendable {
        case mongoDB = "MongoDB"
        case postgres = "PostgreSQL"
        case redis = "Redis"
    }

    package struct Link: Sendable, Equatable {
        package enum State: Sendable, Equatable {
            case open, cut
            /// Only the messages of this member are dropped.
            case oneWay(muted: Int)
            case lossy(share: Double)
        }

        package var from: Int
        package var to: Int
        package var state: State
        /// Whether `to` copies the log of `from`.
        package var carriesLog = false
        /// The round-trip time; nil unless the two members are in different regions.
        package var roundTrip: Double?

        package init(from: Int, to: Int, state: State) { (self.from, self.to, self.state) = (from, to, state) }
    }

    /// How the current primary won its term.
    package struct Election: Sendable, Equatable {
        package var reason: ElectionReason
        package var voters: [Int]
        package var timeout: Double
    }

    /// Writes that were discarded because only a former primary had them.
    package struct Loss: Sendable, Equatable {
        package var member: String
        package var age: Double
        package var writes: Int
        package var acknowledged: Int
        /// Where the discarded entries were in the member's log, and their term; nil if it still has them.
        package var removed: ReplicaLog.TermSpan?

        package init(member: String, age: Double, writes: Int, acknowledged: Int) {
            (self.member, self.age, self.writes, self.acknowledged) = (member, age, writes, acknowledged)
        }
    }

    package struct Update: Sendable, Equatable {
        package var tier: String
        /// Whether the update is currently blocked.
        package var isBlocked: Bool
    }

    package var name: String
    package var engine: Engine
    package var members: [ReplicaMember] = []
    package var links: [Link] = []
    /// The primary of the newest term; nil while none is running.
    package var primary: Int?
    /// The current term, which PostgreSQL calls a timeline.
    package var term = 1
    /// The votes that win an election; 0 without elections.
    package var majority = 0
    package var election: Election?
    /// The most recent loss of writes.
    package var loss: Loss?
    /// A change of tier in progress.
    package var update: Update?
    /// The host that `rs.add` would be given next.
    package var nextHost = ""

    package init(name: String, engine: Engine) { (self.name, self.engine) = (name, engine) }
}

package struct ReplicaMember: Sendable, Equatable {
    package enum Role: Sendable { case primary, secondary, candidate, arbiter }

    package enum State: Sendable {
        case running, down, paused, starting, copying, recovering, rollingBack, promoting
        /// Stopped by a change of tier.
        case replacing
    }

    package var name: String
    /// Its `_id` in the configuration of a replica set, which does not change when another member is removed.
    package var id: Int?
    package var role = Role.secondary
    package var state = State.running
    package var term = 1
    package var votes = false
    /// Running, but partitioned from the majority or, for PostgreSQL and Redis, from the other members.
    package var isCutOff = false
    package var isHidden = false
    package var isDelayed: Bool = false
    /// Whether the learner's shell is connected to it, in a cluster on hosts.
    package var hasShell: Bool = false
    package var hasFullDisk = false
    /// A running primary that rejects writes so that they cannot be lost.
    package var refusesWrites = false
    /// The remaining fraction of the timeout after which the member starts an election or stops being primary.
    package var timeLeft: Double?
    /// Nil for an arbiter, and until a new member has copied the data.
    package var log: ReplicaLog?
    package var lag = 0.0
    /// Nil unless the members are in several regions.
    package var region: String?
    package var tier: String?
    /// CPU utilization in percent.
    package var cpu: Double?
    /// Consecutive failed health checks while a load balancer still routes to it.
    package var failedChecks = 0
    /// Whether a load balancer has stopped routing to it.
    package var isOutOfRotation = false

    package init(name: String) { self.name = name }
}

/// A member's log. Positions count entries from the beginning, including those that are no longer stored.
package struct ReplicaLog: Sendable, Equatable {
    package struct TermSpan: Sendable, Equatable {
        package var term: Int
        package var positions: Range<Int>

        package init(term: Int, from start: Int, to end: Int) {
            (self.term, positions) = (term, min(start, end)..<end)
        }
    }

    package static let maxTermSpans = 8

    /// The last few terms, oldest first.
    package var termSpans: [TermSpan]
    package var length: Int
    /// The position up to which this log matches that of the newest primary.
    package var shared: Int
    /// The position up to which a majority has the log. For PostgreSQL and Redis: up to which a replica has applied it,
    /// or the primary has sent it.
    package var settled: Int
    /// Acknowledged writes after `settled`.
    package var atRisk = 0

    package init(termSpans: [TermSpan], length: Int, shared: Int, settled: Int) {
        (self.termSpans, self.length, self.shared, self.settled) = (termSpans, length, shared, settled)
    }

    package func term(at position: Int) -> Int {
        (termSpans.last { $0.positions.lowerBound <= position } ?? termSpans.first)?.term ?? 1
    }
}
