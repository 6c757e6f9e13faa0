import BSON
import PlatformCore
package import SimKernel

/// A PostgreSQL or Redis primary with one to three replicas behind a balancer.
///
/// Time advances in ticks, and rates are constant within a tick. Every write adds the same number of bytes to the log,
/// so a position divided by that size is the number of writes before it.
package struct ReplicatedDatabase: Sendable {
    package static let tick: Micros = .milliseconds(100)
    static let limit = 8
    static let nameLimitBytes = 40
    static let replicas = 1...3
    /// The time from a container's start until its process accepts connections.
    static let startTime: Micros = .seconds(4 as Int64)

    /// The end of a timeline. Any log that a member has beyond it has diverged.
    package struct Fork: Sendable, Hashable {
        package let timeline: Int
        package let position: Int64
        /// The old timeline was acknowledged up to here. Later writes are kept, but were never acknowledged.
        let acknowledgedUpTo: Int64
    }

    /// Writes that only a former primary had.
    package struct Loss: Sendable, Hashable {
        package let member: Int
        package let at: Micros
        package let writes: Int64
        package let acknowledged: Int64
    }

    /// An event that has not been published yet.
    struct PendingEvent: Sendable {
        package let name: NoticeLog.Name
        let fields: [(String, BSONValue)]
    }

    package let name: String
    package var settings: DatabaseSettings
    /// In the order of joining.
    package var members: [DatabaseMember] = []
    /// The number of members that have ever joined.
    var numbered = 0
    /// The primary's id. It changes only on promotion, even if the primary is down.
    package var primary = 0
    /// Whether the primary rejects writes because its lease has expired or it is handing over.
    package var isFenced = false
    /// Former primaries that do not know they have been replaced.
    package internal(set) var stalePrimaries: [StalePrimary] = []
    package var timeline = 1
    package internal(set) var forks: [Fork] = []
    package var counts = CommitCounts()
    package internal(set) var load = DatabaseLoad()
    package internal(set) var watch = PrimaryFailureDetector()
    package var keyed = KeyedWrites()
    var pace = Pace()
    /// The round-robin position for reads.
    var roundRobinIndex = 0
    var generator: Generator
    var pendingEvents: [PendingEvent] = []
    /// An injected bug: commits are acknowledged without asking the standbys.
    package var forgetsStandbys = false
    /// An injected bug: a fenced primary accepts writes.
    package var ignoresFence = false
    /// The most recent loss of writes; not part of the state hash.
    package internal(set) var lastLoss: Loss?
    /// The counters at the last two full seconds, for rates; not part of the state hash.
    package internal(set) var recentCounts = (before: CommitCounts(), last: CommitCounts())
    /// Mean latencies since the last sample.
    var readTimes = MeanTime()
    var writeTimes = MeanTime()

    init(name: String, _ settings: DatabaseSettings, generator: Generator) {
        self.name = name
        self.settings = settings
        self.generator = generator
    }

    /// Runs one tick.
    mutating func run(until now: Micros) {
        advanceMembers(now)
        takeRequests(now)
        work(member: primaryIndex)
        ship(now)
        for index in members.indices where members[index].id != primary { work(member: index) }
        acknowledge()
        measureMemory(now)
        checkServers(now)
        watchPrimary(now)
        guard now % .seconds(1 as Int64) == 0 else { return }
        pace.append(Pace.Point(at: now, position: end))
        recentCounts = (recentCounts.last, counts)
    }

    func index(of id: Int) -> Int? { members.firstIndex { $0.id == id } }

    package func member(named name: String) -> Int? { members.firstIndex { $0.name == name } }

    /// The primary's index in `members`. There is always a primary.
    package var primaryIndex: Int { index(of: primary) ?? 0 }

    /// The end of the log on the current timeline.
    package var end: Int64 { members[primaryIndex].position }

    /// Includes replicas that are still starting or copying.
    var replicaCount: Int { members.count - 1 }

    mutating func publish(_ name: NoticeLog.Name, _ fields: [(String, BSONValue)]) {
        pendingEvents.append(PendingEvent(name: name, fields: [("database", .string(self.name))] + fields))
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(name)
        settings.hash(into: &trace)
        for member in members { member.hash(into: &trace) }
        trace.combine(UInt64(primary) << 1 | (isFenced ? 1 : 0))
        trace.combine(Int64(timeline))
        for fork in forks { trace.combine(fork.position) }
        counts.hash(into: &trace)
        load.hash(into: &trace)
        watch.hash(into: &trace)
        for stalePrimary in stalePrimaries { stalePrimary.hash(into: &trace) }
        keyed.hash(into: &trace)
    }
}

/// A running mean of latencies.
struct MeanTime: Sendable, Hashable {
    private var sum = 0.0
    private var count: Int64 = 0

    mutating func add(_ latency: Micros, times: Int64) {
        sum += Double(latency) * Double(times)
        count += times
    }

    var meanMs: Double? { count == 0 ? nil : sum / Double(count) / 1_000 }
}

/// The primary's position over time, one point per second.
struct Pace: Sendable {
    struct Point: Sendable, Hashable {
        let at: Micros
        let position: Int64
    }

    /// Ten minutes; longer lags are reported as ten minutes.
    static let limit = 600
    private var points: [Point] = []

    mutating func append(_ point: Point) {
        if points.count == 2 * Self.limit { points.removeFirst(Self.limit) }
        points.append(point)
    }

    /// Drops the points beyond a fork, which belong to the old timeline.
    mutating func cut(at position: Int64) {
        while let last = points.last, last.position > position { points.removeLast() }
    }

    /// How long ago the primary was at this position for the last time, interpolated; 0 when it still is.
    func lag(of position: Int64, end: Int64, at now: Micros) -> Micros {
        guard position < end else { return 0 }
        var after = Point(at: now, position: end)
        for point in points.reversed() {
            if point.position <= position {
                let part = Double(position - point.position) / Double(max(after.position - point.position, 1))
                return now - point.at - Micros(part * Double(after.at - point.at))
            }
            after = point
        }
        return now - after.at
    }
}
