package import SimKernel

/// A rolling update of all shards' members to another instance size.
package struct TierUpdate: Sendable, Hashable {
    /// The step of the member that is being updated.
    enum Phase: Sendable, Hashable {
        case choosing
        /// The member is stopped while its disk is attached to a machine of the new size.
        case replacing(ShardID, Int)
        /// Its process has started, and it catches up.
        case returning(ShardID, Int, since: Micros)
        /// It is primary, and waits for an electable secondary that has caught up.
        case waitingForSuccessor(ShardID, Int)
        /// It has stepped down; the successor is not yet asked to start an election.
        case handingOver(ShardID, Int)
        /// The successor is being elected.
        case electing(ShardID, Int)
    }

    /// One member's update.
    package struct Step: Sendable, Hashable {
        package let shard: ShardID
        package let host: String
        /// Nil if it was not primary.
        package internal(set) var steppedDown: Micros?
        package internal(set) var stopped: Micros?
        /// When the member caught up after its restart.
        package internal(set) var returned: Micros?
    }

    package let tier: String
    package let began: Micros
    package internal(set) var ended: Micros?
    /// Why the update is waiting.
    package internal(set) var obstacle: String?
    package internal(set) var steps: [Step] = []
    var phase = Phase.choosing

    package var isInProgress: Bool { ended == nil }
}

/// Times of a rolling update (Docs/reference/Models.md).
enum TierUpdateTimes {
    /// The time from stopping a process until its disk is attached to a machine of the new size.
    static let machineSeconds: ClosedRange<Int64> = 90...150
    /// From a primary's step-down until its successor is asked to start an election. With the election, writes pause for
    /// slightly less than two seconds.
    static let handOverMs: ClosedRange<Int64> = 1_650...1_850
    /// The pause between one member catching up and the next one being stopped.
    static let settling: Micros = .seconds(5)
    /// How often the state of a member is checked.
    static let pollInterval: Micros = .seconds(1)
    static let fastPollInterval: Micros = .milliseconds(100)
    /// After this time, a member that is not up is reported as an obstacle, and one that lags is no longer awaited.
    static let returnTimeout: Micros = .minutes(2)
    /// This long after the last secondary has returned, the lack of a successor is reported as an obstacle.
    static let successorTimeout: Micros = .seconds(15)
    /// How long a primary that stepped down for its update starts no election.
    static let stepDown: Micros = .seconds(60)
}
