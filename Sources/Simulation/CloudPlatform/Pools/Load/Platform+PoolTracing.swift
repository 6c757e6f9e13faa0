import ShardCluster
import SimKernel
import TrafficModel

/// Tells the trace what happens to the requests of pools. Each method does nothing while there is no trace.
extension Platform {
    mutating func traceIssue(of request: Int) {
        guard pools.trace != nil else { return }
        let entry = pools.requests[request]
        let attempt = TracedAttempt(to: pools.clients[entry.client].specification.name, at: now)
        let source = pools.runs[entry.run].specification.name
        let read = entry.isSlow ? "slow read" : "read"
        pools.trace?.value.begin(attempt, in: request, from: source, operation: entry.isWrite ? "write" : read)
    }

    mutating func traceSpan(_ kind: TracedSpan.Kind, of request: Int, from start: Micros? = nil) {
        guard pools.trace != nil else { return }
        let span = TracedSpan(kind, at: start ?? now)
        pools.trace?.value.change(request) { $0.enter(span) }
    }

    mutating func traceSelection(of request: Int) {
        guard pools.trace != nil else { return }
        let entry = pools.requests[request]
        let needsPrimary = entry.isWrite || pools.clients[entry.client].specification.preference.mode == .primary
        traceSpan(needsPrimary ? .primary : .member, of: request)
    }

    /// Call it before the request joins its pool's queue.
    mutating func traceCheckOut(of request: Int) {
        guard pools.trace != nil else { return }
        let client = pools.clients[pools.requests[request].client]
        let pool = client.pools[pools.requests[request].pool]
        let span = TracedSpan(.connection, at: now, ahead: pool.waiting.count, busy: pool.inUse)
        let server = client.servers[pool.server]
        pools.trace?.value.change(request) { attempt in
            attempt.server = server.kind == .mongos ? "router" : server.stateName.lowercased()
            attempt.enter(span)
        }
    }

    /// Call it before the member's station accepts the request.
    mutating func traceWork(of request: Int, at station: Int, _ cluster: Cluster) {
        guard pools.trace != nil else { return }
        let member = pools.stations[station]
        let wait = TracedSpan(.core, at: now, ahead: max(member.active - member.cores, 0), busy: member.cores)
        let work = TracedSpan(.work, at: now + member.backlog(at: now))
        let region = cluster.region(of: member.node)
        let home = pools.clients[pools.requests[request].client].specification.region
        let isFar = RegionLatency.oneWay(from: home, to: region) > RegionLatency.withinRegion
        let role = state(of: member.node, cluster).state.lowercased()
        pools.trace?.value.change(request) { attempt in
            attempt.server = isFar ? "\(role) in \(region)" : role
            attempt.enter(wait)
            attempt.enter(work)
        }
    }

    mutating func traceFailure(of request: Int, _ problem: PoolProblem) {
        guard pools.trace != nil else { return }
        let settings = pools.clients[pools.requests[request].client].specification.settings
        let setting = settings.timeout(causing: problem)
        let failure: Outcome = problem.code == nil ? .reset : .serverError
        pools.trace?.value.change(request) { [now] attempt in
            if let setting { attempt.limits.append(TracedLimit(setting, from: now - setting.length, hasExpired: true)) }
            attempt.error = problem.name
            attempt.answer(setting == nil ? failure : .timeout, at: now)
        }
    }

    mutating func traceEnd(of request: Int, isStale: Bool) {
        guard pools.trace != nil else { return }
        pools.trace?.value.change(request) { [now] attempt in
            attempt.isStale = isStale
            if attempt.outcome == nil { attempt.answer(.ok, at: now) }
        }
        pools.trace?.value.end(request, at: now)
    }
}

extension PoolSettings {
    /// Each timeout, by the name of the error that it causes.
    var timeouts: [String: TracedLimit.Setting] {
        [
            PoolProblem.lateReply.name: TracedLimit.Setting("timeoutMS", length: timeout),
            PoolProblem.waitQueueTimeout.name: TracedLimit.Setting("waitQueueTimeoutMS", length: waitQueueTimeout),
            PoolProblem.timeout(0, "").name: TracedLimit.Setting("socketTimeoutMS", length: socketTimeout),
            PoolProblem.serverSelection(after: 0).name:
                TracedLimit.Setting("serverSelectionTimeoutMS", length: serverSelectionTimeout),
        ]
    }

    fileprivate func timeout(causing problem: PoolProblem) -> TracedLimit.Setting? { timeouts[problem.name] }
}
