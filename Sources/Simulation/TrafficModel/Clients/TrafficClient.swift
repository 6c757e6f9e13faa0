import PlatformCore
package import SimKernel

/// One user of a client, with its connection, cookie and session.
struct TrafficUser: Sendable {
    /// Server of the open connection (layer 4).
    var connection: Int32 = -1
    /// Balancer and pool of that connection.
    var connectionBalancer: Int16 = -1
    var connectionPool: Int16 = 0
    /// The server that the user's affinity cookie names.
    var cookie: Int32 = -1
    /// Server, or store, that holds the user's session, and its incarnation.
    var session: Int32 = -1
    var sessionIncarnation: Int32 = 0
    /// When a paced user's request is meant to be sent.
    var due: Micros = 0
    /// When the session ends, if the clients have a `sessionLength`.
    var leavesAt: Micros?
}

/// A group of identical clients: their load and its results.
package struct TrafficClient: Sendable {
    static let limit = 32
    static let userLimit: Int64 = 100_000

    package var settings: ClientSettings
    /// Incremented when it is stopped or its load changes, so that events scheduled earlier are ignored.
    var epoch: Int32 = 0
    package internal(set) var isRunning = true
    package let startedAt: Micros
    /// When its load's schedule starts.
    package internal(set) var scheduleStart: Micros
    /// The index of its balancer. The global balancer with index g is encoded as -2 - g.
    package internal(set) var target: Int32
    /// The global balancer's cached answer, and when it expires.
    package internal(set) var resolved: Int32 = -1
    var resolvedUntil: Micros = .min
    /// The one-way latency to each balancer.
    var delays: [Micros] = []
    var generator: Generator
    /// Its endpoints' indices in `TrafficWorld.paths`, and their cumulative weights.
    var paths: [Int16] = []
    private(set) var bounds: [Double] = []
    /// The index of its headers in `TrafficWorld.headerSets`.
    var headers: Int16 = 0
    var users: [TrafficUser] = []

    /// The ends of a linked list of its requests, ordered by deadline.
    private(set) var oldest = TrafficRequest.none
    private var newest = TrafficRequest.none
    var timerAt: Micros?
    private(set) var timeout: Micros = -1
    /// Cached from the settings, so that these are not copied for each request.
    private(set) var hasBreaker = false
    private(set) var isClosed = false
    let isRecorded: Bool
    /// Mean time between the requests of a constant rate; 0 for any other load.
    var meanGap = 0.0

    package var issued: Int64 = 0
    package var answered: Int64 = 0
    package internal(set) var failed: Int64 = 0
    /// Requests that have neither been answered nor failed.
    package var inFlight: Int64 = 0
    /// The integral of `inFlight` up to `accounted`. By Little's law it equals the sum of the requests' times.
    private(set) var area: Micros = 0
    private var accounted: Micros
    /// The total duration of the requests that have ended.
    var timeSum: Micros = 0
    /// The sum of the start times of the requests in flight.
    var startSum: Micros = 0
    package internal(set) var log: RequestStatsLog
    var budget = RetryBudget()
    var breaker: CircuitBreaker?
    var records: [TrafficRecord] = []
    /// Set if this is a call between services.
    package internal(set) var call: ServiceCall?
    package internal(set) var cache: CallCache?

    @inline(__always)
    package var isCall: Bool { call != nil }

    init(_ settings: ClientSettings, target: Int32, generator: Generator, now: Micros) {
        self.settings = settings
        self.target = target
        self.generator = generator
        startedAt = now
        scheduleStart = now
        accounted = now
        log = RequestStatsLog(at: now)
        isRecorded = settings.isRecorded
        apply(settings)
    }

    var endsAt: Micros? { settings.duration.map { startedAt &+ $0 } }

    /// Updates everything that is derived from the settings. An unchanged breaker keeps its state.
    mutating func apply(_ settings: ClientSettings) {
        self.settings = settings
        timeout = settings.timeout ?? -1
        if breaker?.settings != settings.breaker { breaker = settings.breaker.map { CircuitBreaker($0) } }
        hasBreaker = breaker != nil
        budget.ratio = settings.retries?.budget
        var sum = 0.0
        bounds = settings.endpoints.map {
            sum += $0.weight
            return sum
        }
        switch settings.load {
        case .open(let schedule): (isClosed, meanGap) = (false, schedule.meanGap)
        case .closed: (isClosed, meanGap) = (true, 0)
        }
        users.removeLast(max(0, users.count - settings.userCount))
        users += repeatElement(TrafficUser(), count: settings.userCount - users.count)
    }

    /// It is mutating because reading the cache's settings would otherwise copy the whole client.
    mutating func coalescesMisses() -> Bool { cache?.settings.coalesces == true }

    /// Draws an endpoint index by weight.
    @inline(__always)
    mutating func drawEndpoint() -> Int {
        guard bounds.count > 1 else { return 0 }
        let wanted = generator.unit() * bounds[bounds.count - 1]
        var place = 0
        while place < bounds.count - 1, bounds[place] <= wanted { place &+= 1 }
        return place
    }

    @inline(__always)
    mutating func drawKey() -> Int32 { settings.keys?.draw(&generator) ?? TrafficRequest.none }

    /// Counts a new request, in the figures and in the retry budget.
    @inline(__always)
    mutating func begin(at now: Micros, started: Micros) {
        area &+= (now &- accounted) &* inFlight
        accounted = now
        issued &+= 1
        inFlight &+= 1
        startSum &+= started
        log.issue(at: now)
        budget.request()
    }

    @inline(__always)
    package mutating func end(at now: Micros, started: Micros, _ outcome: Outcome) {
        area &+= (now &- accounted) &* inFlight
        accounted = now
        inFlight &-= 1
        startSum &-= started
        timeSum &+= now &- started
        if outcome == .ok { answered &+= 1 } else { failed &+= 1 }
        log.finish(at: now, outcome, latency: now &- started)
    }

    /// The integral of requests in flight minus their times: always 0.
    func littlesLawError(_ now: Micros) -> Micros {
        area &+ (now &- accounted) &* inFlight &- timeSum &- (inFlight &* now &- startSum)
    }

    /// Appends to the deadline list. All attempts have the same timeout, so the list stays sorted.
    @inline(__always)
    mutating func link(_ request: Int32, in slots: inout RequestSlots) {
        update(&slots[request]) { ($0.older, $0.newer) = (newest, TrafficRequest.none) }
        if newest >= 0 { slots[newest].newer = request } else { oldest = request }
        newest = request
    }

    @inline(__always)
    mutating func unlink(_ request: Int32, in slots: inout RequestSlots) {
        let (older, newer) = (slots[request].older, slots[request].newer)
        if older >= 0 { slots[older].newer = newer } else { oldest = newer }
        if newer >= 0 { slots[newer].older = older } else { newest = older }
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(settings.name)
        trace.combine(Int64(epoch))
        trace.combine(isRunning ? 1 as UInt64 : 0)
        trace.combine(issued)
        trace.combine(answered)
        trace.combine(failed)
        trace.combine(inFlight)
        trace.combine(timeSum)
        log.hash(into: &trace)
        budget.hash(into: &trace)
        breaker?.hash(into: &trace)
        cache?.hash(into: &trace)
        for user in users {
            trace.combine(UInt64(UInt32(bitPattern: user.connection)) << 32 | UInt64(UInt32(bitPattern: user.cookie)))
            trace.combine(
                UInt64(UInt32(bitPattern: user.session)) << 32 | UInt64(UInt32(bitPattern: user.sessionIncarnation)))
        }
    }
}
