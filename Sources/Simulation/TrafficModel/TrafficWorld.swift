package import PlatformCore
package import SimKernel

/// Clients, load balancers, servers and their calls. Each request has its own arrival, queueing and departure.
///
/// It is a value with its own clock, event queue and generator; the platform advances it between its own events. Its
/// interface:
/// - servers: `addServers`, `scale` and `utilisation(of:since:)`, by service name;
/// - clients: `start` with `isRecorded`, then `takeRecords(of:)` after each advance, which gives each request's
///   scheduled, actual and end times, its outcome and its endpoint;
/// - figures: `figures(of:from:to:)` over any window;
/// - `violations`: no request is lost, counted twice, or sent to a closed server.
package struct TrafficWorld: Sendable, Subsystem {
    private let indirectPassing = IndirectPassing()
    /// Its events are the ticks of stress tests, by the test's index. Requests are in `queue`.
    package var outbox = Outbox<Int>()
    /// The names of the scalers that set requests or limits, by service.
    package var resourceScalers: [String: String] = [:]
    /// Whether `requests` is also called `issued`, as in editions up to 0.14.0.
    package var hasOldNames: Bool = false
    package internal(set) var now: Micros = 0
    package internal(set) var trace = TraceHash()

    var queue = EventQueue<TrafficEvent>()
    var generator: Generator
    var requests = RequestSlots()
    package internal(set) var services: [TrafficService] = []
    /// All servers ever added, in order of joining.
    package internal(set) var servers: [TrafficServer] = []
    package internal(set) var balancers: [LoadBalancer] = []
    package internal(set) var globals: [GlobalBalancer] = []
    package internal(set) var clients: [TrafficClient] = []
    /// The interned paths and header sets of requests.
    var paths: [String] = ["/"]
    var headerSets: [[BalancerSettings.Header]] = [[]]
    package internal(set) var stress = StressTestRegistry()
    /// Nil unless the sandbox has Prometheus.
    package var recording: CopyOnWrite<Recording>?
    /// Nil unless a run is simulated again to draw its requests.
    package var requestTrace: CopyOnWrite<RequestTrace>?
    /// Events that are not in the outbox yet.
    var notices: [TrafficNotice] = []
    var isTicking = false
    /// The total number of attempts sent.
    var sent: Int64 = 0
    /// Calls that the work meter has not been charged for. One event can issue hundreds.
    var unmeteredCalls = 0
    /// How often services and clients were changed. It stands for their settings in the hash.
    var reconfigurations: Int64 = 0
    /// The services and clients that belong to a lab's problem, which would be trivial with other settings.
    package var fixedNames: Set<String> = []
    package var serviceAndClientNames: Set<String> { Set(services.map(\.settings.name) + clients.map(\.settings.name)) }
    /// Requests of all clients by how they ended.
    var outcomes = [Int64](repeating: 0, count: Outcome.allCases.count)

    /// All clients stop after this many attempts in a sandbox, which take about ten seconds of CPU time to simulate.
    static let requestLimit: Int64 = 50_000_000

    /// The interval between marks of the servers' utilisation.
    static let tick: Micros = .seconds(1 as Int64)

    package init(generator: Generator) {
        self.generator = generator
    }

    /// Makes drained servers take requests, so that a swarm can show that it detects this.
    package mutating func injectDrainingBug() {
        for balancer in balancers.indices {
            for pool in balancers[balancer].pools.indices { balancers[balancer].pools[pool].isFaulty = true }
        }
    }

    package var nextEventTime: Micros? { queue.nextTime }

    /// Sets the clock while nothing is scheduled.
    package mutating func idle(until time: Micros) { now = max(now, time) }

    /// Handles all events up to `time` in order, then sets the clock to `time`.
    package mutating func advance(to time: Micros) {
        let meter = WorkMeter.current
        var handled = 0
        defer { meter?.spend(handled & 0xFFFF) }
        while let next = queue.nextTime, next <= time, let (due, event) = queue.pop() {
            now = due
            trace.combine(due)
            trace.combine(event.traceWord)
            handle(event)
            handled += 1
            if handled & 0xFFFF == 0, let meter {
                meter.spend(0x1_0000)
                // The remaining events are handled by the next advance.
                if meter.isExhausted { return }
            }
            if unmeteredCalls > 0xFFFF {
                meter?.spend(unmeteredCalls)
                unmeteredCalls = 0
                if meter?.isExhausted == true { return }
            }
        }
        now = max(now, time)
    }

    @inline(__always)
    private mutating func handle(_ event: TrafficEvent) {
        switch event {
        case .arrival(let client, let epoch): arrive(client: Int(client), epoch: epoch)
        case .userReady(let client, let user, let epoch): ready(client: Int(client), user: user, epoch: epoch)
        case .reached(let request, let generation): if requests.holds(request, generation) { reach(request) }
        case .served(let request, let generation): if requests.holds(request, generation) { serve(request) }
        case .answered(let request, let generation): if requests.holds(request, generation) { settle(request) }
        case .retry(let request, let generation): if requests.holds(request, generation) { sendAgain(request) }
        case .deadline(let client): expire(client: Int(client))
        case .clientEnds(let client, let epoch):
            if clients[Int(client)].epoch == epoch, let end = clients[Int(client)].endsAt, end <= now {
                stop(Int(client))
            }
        case .serverUp(let server, let incarnation): finishServerStart(server: Int(server), incarnation: incarnation)
        case .serverStarts(let server, let incarnation): begin(server: Int(server), incarnation: incarnation)
        case .serverCloses(let server, let incarnation):
            if servers[Int(server)].incarnation == incarnation { leaveIfIdle(Int(server)) }
        case .checkDue(let balancer, let server, let epoch): check(server: Int(server), by: Int(balancer), epoch: epoch)
        case .checkExpired(let request, let generation):
            if requests.holds(request, generation) { expireCheck(request) }
        case .globalCheck(let global): checkMembers(of: Int(global))
        case .quotaDue(let server, let epoch): endWithinQuota(server: Int(server), epoch: epoch)
        case .outOfMemory(let server, let incarnation): runOutOfMemory(server: Int(server), incarnation: incarnation)
        case .callsEnded(let request, let generation):
            if requests.holds(request, generation) { continueCalls(for: request) }
        case .ejectionEnds(let balancer, let server): endEjection(of: server, by: Int(balancer))
        case .tick: mark()
        }
    }

    private mutating func mark() {
        for service in services.indices {
            for server in services[service].servers { servers[Int(server)].mark(now) }
        }
        queue.schedule(.tick, at: now &+ Self.tick)
    }

    /// Adds the trace of all traffic events, unless no service was ever created.
    package func combineTrace(into hash: inout TraceHash) {
        if !services.isEmpty { hash.combine(trace.value) }
    }

    /// A digest of the state, equal for equal states.
    package func hash(into trace: inout TraceHash) {
        guard !services.isEmpty else { return }
        trace.combine(UInt64(queue.count))
        trace.combine(UInt64(requests.used))
        trace.combine(sent)
        if reconfigurations > 0 { trace.combine(reconfigurations) }
        for service in services { trace.combine(service.settings.name) }
        for server in servers where server.state != .removed { server.hash(into: &trace) }
        for balancer in balancers { balancer.hash(into: &trace) }
        for global in globals { global.hash(into: &trace) }
        for client in clients { client.hash(into: &trace) }
    }
}
