import SimKernel

/// The requests in service on a server with a CPU limit, which share the limit equally.
///
/// Each worker has its own core as long as the limit allows. Beyond that, all slow down equally, which is the average
/// effect of the kernel's throttling (with a period's quota spread evenly over it). Work is measured in
/// core-microseconds.
struct CPUQuota: Sendable {
    private struct Entry: Sendable {
        /// The value of `progress` at which it completes.
        let due: Double
        let request: Int32
    }

    /// Sorted so that the next to complete is last.
    private var entries: [Entry] = []
    /// The work done per request since the quota was last empty.
    private var progress = 0.0
    private var accounted: Micros = 0
    /// Incremented on every change, so that events scheduled earlier are ignored.
    private(set) var epoch: Int32 = 0

    var count: Int { entries.count }

    private func pace(_ limitMillis: Int64) -> Double {
        min(1, Double(limitMillis) / 1_000 / Double(max(entries.count, 1)))
    }

    /// Brings `progress` up to date. Call it before any change.
    mutating func advance(to now: Micros, limitMillis: Int64) {
        progress = entries.isEmpty ? 0 : progress + Double(now &- accounted) * pace(limitMillis)
        accounted = now
    }

    mutating func begin(_ request: Int32, work: Micros) {
        let due = progress + Double(work)
        let index = entries.partitioningIndex { $0.due <= due }
        entries.insert(Entry(due: due, request: request), at: index)
        epoch &+= 1
    }

    /// Removes and returns the next request to complete; nil if there is none.
    mutating func end() -> Int32? {
        epoch &+= 1
        return entries.popLast()?.request
    }

    /// When the next request completes if nothing changes.
    func next(limitMillis: Int64) -> Micros? {
        entries.last.map { first in
            accounted &+ Micros(min(max(0, (first.due - progress) / pace(limitMillis)).rounded(.up), 9e15))
        }
    }

    /// Invalidates scheduled events after the limit has changed.
    mutating func renew() { epoch &+= 1 }

    /// Removes all requests, and returns each with its remaining work.
    mutating func release() -> [(request: Int32, work: Micros)] {
        defer { (entries, epoch) = ([], epoch &+ 1) }
        return entries.reversed().map { ($0.request, Micros(max(1, min($0.due - progress, 9e15)))) }
    }
}

/// Servers with a CPU limit.
extension TrafficWorld {
    mutating func workWithinQuota(_ request: Int32, at s: Int, for work: Micros) {
        servers[s].account(now)
        servers[s].quota.begin(request, work: work)
        scheduleQuota(of: s)
    }

    private mutating func scheduleQuota(of s: Int) {
        guard let next = servers[s].quota.next(limitMillis: servers[s].limitMillis) else { return }
        queue.schedule(.quotaDue(server: Int32(s), epoch: servers[s].quota.epoch), at: max(now, next))
    }

    /// Completes the request with the least work left.
    mutating func endWithinQuota(server s: Int, epoch: Int32) {
        guard servers[s].quota.epoch == epoch else { return }
        servers[s].account(now)
        guard let request = servers[s].quota.end() else { return }
        let before = servers[s].quota.epoch
        serve(request)
        if servers[s].quota.epoch == before { scheduleQuota(of: s) }
    }

    /// Changes the CPU limit, also for requests in service. Those that started without a limit stay unlimited.
    mutating func setLimit(ofServer s: Int, millis: Int64) {
        servers[s].account(now)
        servers[s].limitMillis = millis
        servers[s].quota.renew()
        guard millis == 0 else { return scheduleQuota(of: s) }
        for (request, work) in servers[s].quota.release() {
            queue.schedule(.served(request: request, generation: requests[request].generation), at: now &+ work)
        }
    }
}
