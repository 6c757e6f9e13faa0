package import BSON
package import SimKernel

/// One node of a replica set: it has applied the set's oplog up to `applied`.
///
/// Its index in `ReplicaSet.members` never changes, even if it is removed from the configuration.
package struct Member: Sendable, Hashable {
    /// `_id` in the set's configuration.
    package internal(set) var id: Int
    /// "host:port", by a name that means the same on all hosts.
    package internal(set) var host: String
    /// Set if the configuration uses a name such as `localhost`, whose meaning depends on the host.
    var alias: String?
    /// The member's own view: two members can be primary at the same time, in different terms.
    package var role: Role {
        didSet { if role.state.number != oldValue.state.number { stateChanges &+= 1 } }
    }
    /// How often `role` has changed to another state.
    package private(set) var stateChanges: Int64 = 0
    package internal(set) var settings = MemberSettings()
    package internal(set) var startedAt: Micros
    /// The last oplog entry that it has applied.
    package var applied: OpTime
    /// The last oplog entry that is in its journal.
    package var durable: OpTime
    /// The history that contains `applied`.
    package internal(set) var history = HistoryID.first
    package internal(set) var replication = ReplicationState()
    /// Cloud region; nil for `Topology.region`.
    package internal(set) var region: String?
    /// Overrides the set's instance size once a rolling update has changed this member, until the whole set is updated.
    package internal(set) var tier: String?
    /// Stopped by SIGSTOP: the process does not respond, and later continues where it was.
    package internal(set) var isPaused = false
    /// It fell off the oplog on a host, where only an empty data directory makes it sync again.
    var hasStaleFiles: Bool = false
    /// Nil while it has the whole oplog of its history.
    var oplog: MemberOplog?
    package internal(set) var ballot = Ballot()
    /// The version of the configuration that it uses.
    package internal(set) var installed = SetConfiguration.Version(term: 1, number: 1)
    package internal(set) var election = ElectionState()

    package enum Role: Sendable, Hashable {
        case primary(electedAt: Micros)
        case secondary(syncSource: Int?)
        case arbiter
        /// Initial sync.
        case startingUp(since: Micros)
        /// In maintenance, or too far behind: serves no reads and starts no elections.
        case recovering
        case rollback(since: Micros)
        case down(since: Micros)
        /// No longer in the configuration.
        case removed

        /// `stateStr` of replSetGetStatus.
        package var stateName: String { state.name }

        /// `state` and `stateStr` of replSetGetStatus.
        var state: (number: Int, name: String) {
            switch self {
            case .primary: (1, "PRIMARY")
            case .secondary: (2, "SECONDARY")
            case .recovering: (3, "RECOVERING")
            case .startingUp: (5, "STARTUP2")
            case .arbiter: (7, "ARBITER")
            case .down: (8, "(not reachable/healthy)")
            case .rollback: (9, "ROLLBACK")
            case .removed: (10, "REMOVED")
            }
        }
    }

    /// `host` in the set's configuration.
    package var address: String { alias ?? host }

    package var votes: Int { isConfigured ? settings.votes : 0 }
    package var priority: Double { isConfigured ? settings.priority : 0 }
    package var isArbiter: Bool { settings.arbiterOnly }
    /// In the configuration and not an arbiter.
    package var isDataBearing: Bool { isConfigured && !settings.arbiterOnly }
    /// Part of the set's newest configuration.
    package internal(set) var isConfigured = true

    /// The member from which it fetches the oplog.
    package var syncSource: Int? {
        get { if case .secondary(let source) = role { source } else { nil } }
        set { if case .secondary = role { role = .secondary(syncSource: newValue) } }
    }

    /// Whether its state allows reads.
    package var isReadable: Bool {
        switch role {
        case .primary, .secondary: isDataBearing
        default: false
        }
    }

    package var isPrimary: Bool { if case .primary = role { true } else { false } }
    /// Elected and caught up.
    package var isWritablePrimary: Bool { isPrimary && !election.isCatchingUp }
    package var isDown: Bool { if case .down = role { true } else { false } }
    /// The process runs and is not paused.
    package var isResponsive: Bool { !isDown && !isPaused }
}

/// The fields of `members[n]` in a replica set's configuration, without `_id` and `host`.
package struct MemberSettings: Sendable, Hashable {
    /// Votes and stores nothing.
    package var arbiterOnly = false
    package var buildIndexes = true
    /// Left out of hello, so that clients send it no reads.
    package var hidden = false
    /// 0 to 1000; a member of priority 0 never becomes primary.
    package var priority: Double = 1
    package var tags: BSONDocument = [:]
    /// How far the member stays behind the primary.
    package var secondaryDelaySecs: Int64 = 0
    /// 0 or 1.
    package var votes = 1

    /// Whether hello lists the member, so that drivers and routers can read from it.
    package var isDiscoverable: Bool { !hidden && secondaryDelaySecs == 0 }
}
