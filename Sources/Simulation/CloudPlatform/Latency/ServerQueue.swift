package import SimKernel

/// A FIFO queue in front of `servers` identical servers.
///
/// A customer's completion time is known on arrival (Kiefer and Wolfowitz: it starts when the first server is free), so
/// it needs no event of its own unless something waits for it.
package struct ServerQueue: Sendable, Hashable {
    private var freeAt: [Micros]
    /// All work ever accepted.
    package private(set) var accepted: Micros = 0
    package private(set) var arrivals: Int64 = 0
    /// Work that arrives continuously, per unit of time, and the time up to which it has been accepted.
    private var inflow = 0.0
    private var flowedUntil: Micros = 0

    /// At least one server.
    package init(servers: Int = 1) {
        freeAt = Array(repeating: 0, count: max(servers, 1))
    }

    /// Accepts a customer and returns its completion time. Arrivals must be in time order. O(servers).
    package mutating func accept(at time: Micros, service: Micros) -> Micros {
        if inflow > 0 { setInflow(inflow, at: time) }
        var first = 0
        for server in 1..<max(freeAt.count, 1) where freeAt[server] < freeAt[first] {
            first = server
        }
        let end = max(time, freeAt[first]) &+ service
        freeAt[first] = end
        accepted &+= service
        arrivals &+= 1
        return end
    }

    /// Accepts the continuous work up to `time`, and changes its rate. Only for a queue with one server.
    package mutating func setInflow(_ rate: Double, at time: Micros) {
        if inflow > 0 {
            let work = Micros.seconds(inflow * (time - flowedUntil).inSeconds)
            freeAt[0] = max(freeAt[0], flowedUntil) &+ work
            accepted &+= work
        }
        inflow = rate
        flowedUntil = time
    }

    private func flowed(until time: Micros) -> ServerQueue {
        var queue = self
        queue.setInflow(0, at: time)
        return queue
    }

    /// How long a customer that came now would wait before its service.
    package func backlog(at time: Micros) -> Micros {
        inflow > 0 ? flowed(until: time).backlog(at: time) : max(0, (freeAt.min() ?? 0) &- time)
    }

    /// The work done up to `time`, over all servers.
    package func done(by time: Micros) -> Micros {
        inflow > 0 ? flowed(until: time).done(by: time) : freeAt.reduce(accepted) { $0 &- max(0, $1 &- time) }
    }

    package func hash(into trace: inout TraceHash) {
        trace.combine(accepted)
        trace.combine(arrivals)
        for time in freeAt { trace.combine(time) }
    }
}
