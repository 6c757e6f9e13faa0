package import PlatformCore
package import SimKernel

/// One server of a replicated database: its process, its log position and its queued requests.
package struct DatabaseMember: Sendable {
    package enum State: Sendable, Hashable {
        /// Its container is starting.
        case starting(until: Micros)
        /// It receives a base backup or full synchronisation from the primary; `rest` is the bytes remaining.
        case copying(rest: Int64)
        /// It discards the log that diverged from the new timeline (pg_rewind).
        case rewinding(until: Micros)
        case running
        /// It replays the rest of its log before it accepts writes.
        case promoting
        /// It restarts at `until`, or on request.
        case down(until: Micros?)

        package var name: String {
            switch self {
            case .starting: "starting"
            case .copying: "copying"
            case .rewinding: "rewinding"
            case .running: "running"
            case .promoting: "promoting"
            case .down: "down"
            }
        }
    }

    package let id: Int
    package let name: String
    package var state: State
    /// Whether it is partitioned from the other members and the operator or Sentinels. Clients still reach it.
    package var isCutOff = false
    /// When it was last cut off.
    var cutOffAt: Micros = 0
    /// The fraction of clients that are cut off with it and do not learn of a new primary.
    var strandedClients = 0.0
    /// Whether only the `strandedClients` can write to it.
    var isIsolated = false
    /// The fraction of one of their writes that carries over to the next tick.
    var strandedRemainder = 0.0
    /// Whether the balancer has stopped sending it new reads.
    package internal(set) var isDraining = false

    /// End of the log that it has on disk (PostgreSQL's flush_lsn) or has applied (Redis's offset).
    package var position: Int64 = 0
    /// `position` one tick ago.
    var positionBefore: Int64 = 0
    package var replayed: Int64 = 0
    /// The last timeline that it followed.
    package var timeline = 1
    /// When the primary last heard from it.
    var heard: Micros = 0

    var readsWaiting: Int64 = 0
    package var writesWaiting: Int64 = 0
    /// The fraction of a connection that writes carry into the next tick, so that rounding does not starve rare writes.
    var writeSlotRemainder = 0.0
    /// Leftover processor time, too short for another request, that carries over to the next tick.
    var credit = 0.0
    /// Mean latencies in the last tick.
    var readLatency: Micros = 0
    var writeLatency: Micros = 0
    var inFlight: Int64 = 0
    package internal(set) var memoryBytes: Int64 = 0
    var oomKills = 0

    /// Processor time used since `sampledAt`.
    var busy = 0.0
    var sampledAt: Micros = 0
    /// CPU usage in percent over the last full sampling interval.
    package internal(set) var cpu = 0.0

    /// The health checks: `answers` tests whether it can serve reads, `leads` whether it is the primary.
    package internal(set) var answers = HealthCheck()
    package internal(set) var leads = HealthCheck()
    var sessions: Int64 = 0

    init(id: Int, name: String, state: State, at now: Micros) {
        self.id = id
        self.name = name
        self.state = state
        heard = now
        sampledAt = now
    }

    package var isRunning: Bool { state == .running }
    package var isUp: Bool { state == .running || state == .promoting }
    /// Whether the other members can reach it.
    package var isReachable: Bool { isUp && !isCutOff }
    package var isCopying: Bool { if case .copying = state { true } else { false } }

    /// Stops the process. The log survives; queued requests are dropped.
    mutating func stop(until: Micros?) {
        state = .down(until: until)
        (readsWaiting, writesWaiting, inFlight, memoryBytes, credit) = (0, 0, 0, 0, 0)
        (readLatency, writeLatency) = (0, 0)
    }

    func hash(into trace: inout TraceHash) {
        for number in [
            Int64(id), position, replayed, Int64(timeline), readsWaiting, writesWaiting, Int64(oomKills), sessions,
        ] { trace.combine(number) }
        trace.combine(name)
        trace.combine(state.name)
        switch state {
        case .starting(let time), .rewinding(let time): trace.combine(time)
        case .copying(let rest): trace.combine(rest)
        case .down(let time): trace.combine(time ?? -1)
        case .running, .promoting: break
        }
        trace.combine(UInt64((isCutOff ? 1 : 0) | (isDraining ? 2 : 0)))
        answers.hash(into: &trace)
        leads.hash(into: &trace)
    }
}
