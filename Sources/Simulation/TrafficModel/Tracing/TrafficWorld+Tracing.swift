import SimKernel

/// Tells the trace what happens to requests. The callers test `isTracing`, so that untraced traffic stays fast.
extension TrafficWorld {
    /// Stands for the slot of an attempt that ends at once, and so gets none.
    static let noSlot: Int32 = -1
    private static let minStall: Micros = .seconds(3 as Int64)

    @inline(__always)
    var isTracing: Bool { _slowPath(requestTrace != nil) }

    /// The timeouts that clients, calls and services have now, except for those of stress tests and the default.
    package var timeoutSettings: Set<TracedLimit.Setting> {
        let callers = clients.indices.filter {
            !clients[$0].isRecorded && clients[$0].timeout != ClientSettings.defaultTimeout
        }
        return Set(callers.map(timeout(ofClient:)) + services.indices.compactMap(queueTimeout(ofService:)))
    }

    private func timeout(ofClient c: Int) -> TracedLimit.Setting {
        TracedLimit.Setting("timeout", of: clients[c].settings.name, length: clients[c].timeout)
    }

    private func queueTimeout(ofService service: Int) -> TracedLimit.Setting? {
        let settings = services[service].settings
        return settings.queueTimeout.map { TracedLimit.Setting("queueTimeout", of: settings.name, length: $0) }
    }

    @inline(never)
    mutating func traceRequest(of c: Int, endpoint: Int, in slot: Int32) {
        let settings = clients[c].settings
        let path = settings.endpoints.count > 1 ? settings.endpoints[endpoint].path : ""
        let attempt = TracedAttempt(to: settings.target, at: now)
        requestTrace?.value.begin(attempt, in: Int(slot), from: settings.name, operation: path)
    }

    /// A message is a request of its own, because its publisher does not wait for it.
    @inline(never)
    mutating func traceCall(_ call: TrafficRequest, for parent: Int32, in slot: Int32, lookup: TracedAttempt.Lookup?) {
        let settings = clients[Int(call.client)].settings
        var attempt = TracedAttempt(to: settings.target, at: now)
        attempt.lookup = lookup
        if lookup == .coalesced { attempt.enter(TracedSpan(.fetch, at: now)) }
        guard call.consumer >= 0 else {
            requestTrace?.value.begin(attempt, in: Int(slot), for: Int(parent))
            return
        }
        var publication = attempt
        publication.isPublication = true
        requestTrace?.value.begin(publication, in: Int(Self.noSlot), for: Int(parent))
        traceEnd(of: Self.noSlot, .ok)
        requestTrace?.value.begin(attempt, in: Int(slot), from: settings.name, operation: "", isMessage: true)
    }

    @inline(never)
    mutating func traceSessionRead(_ read: Int32, from store: Int, for request: Int32) {
        traceSpan(.call, of: request)
        var attempt = TracedAttempt(to: services[store].settings.name, at: now)
        attempt.enter(TracedSpan(.network, at: now))
        requestTrace?.value.begin(attempt, in: Int(read), for: Int(request))
    }

    @inline(never)
    mutating func traceSpan(_ kind: TracedSpan.Kind, of request: Int32) {
        let span = TracedSpan(kind, at: now)
        requestTrace?.value.change(Int(request)) { $0.enter(span) }
    }

    /// Call it before the request joins the queue. If a worker is free, its next span replaces the wait.
    @inline(never)
    mutating func traceArrival(of request: Int32, at s: Int) {
        let name = servers[s].name
        var span = TracedSpan(.worker, at: now, ahead: Int(servers[s].queued), busy: Int(servers[s].busy))
        span.blocked = Int(servers[s].blocked)
        let waits = servers[s].busy >= servers[s].workers && servers[s].queued < servers[s].queueLimit
        let setting = waits ? queueTimeout(ofService: Int(servers[s].service)) : nil
        let stall = servers[s].busy >= servers[s].workers ? now - servers[s].lastStart : 0
        requestTrace?.value.change(Int(request)) { attempt in
            attempt.server = name
            if stall >= Self.minStall { attempt.stalledFor = stall }
            attempt.enter(span)
            if let setting { attempt.limits.append(TracedLimit(setting, from: span.start, hasExpired: false)) }
        }
    }

    @inline(never)
    mutating func traceMessage(_ message: Int32, behind ahead: Int32) {
        let span = TracedSpan(.message, at: now, ahead: Int(ahead))
        requestTrace?.value.change(Int(message)) { $0.enter(span) }
    }

    @inline(never)
    mutating func traceQueueTimeout(of request: Int32, at s: Int, since start: Micros) {
        guard let setting = queueTimeout(ofService: Int(servers[s].service)) else { return }
        requestTrace?.value.change(Int(request)) { attempt in
            attempt.limits.removeAll { !$0.hasExpired }
            attempt.limits.append(TracedLimit(setting, from: start, hasExpired: true))
        }
    }

    @inline(never)
    mutating func traceTimeout(of request: Int32) {
        let setting = timeout(ofClient: Int(requests[request].client))
        let limit = TracedLimit(setting, from: requests[request].sentAt, hasExpired: true)
        requestTrace?.value.change(Int(request)) { [now] attempt in
            attempt.limits.insert(limit, at: 0)
            attempt.answer(.timeout, at: now)
        }
    }

    @inline(never)
    mutating func traceReply(to request: Int32, _ outcome: Outcome) {
        requestTrace?.value.change(Int(request)) { [now] attempt in
            attempt.reply = outcome
            attempt.enter(TracedSpan(.network, at: now))
        }
    }

    @inline(never)
    mutating func traceRetry(of request: Int32, in next: Int32, after outcome: Outcome) {
        requestTrace?.value.change(Int(request)) { [now] in $0.answer(outcome, at: now) }
        requestTrace?.value.retry(Int(request), in: Int(next), at: now)
    }

    @inline(never)
    mutating func traceSpentBudget(of request: Int32) {
        requestTrace?.value.change(Int(request)) { $0.isOverBudget = true }
    }

    /// - Parameter outcome: Nil if the caller no longer waits.
    @inline(never)
    mutating func traceEnd(of request: Int32, _ outcome: Outcome?) {
        if let outcome { requestTrace?.value.change(Int(request)) { [now] in $0.answer(outcome, at: now) } }
        requestTrace?.value.end(Int(request), at: now)
    }

    /// Frees the slot of an attempt that may be traced.
    @inline(__always)
    mutating func release(_ request: Int32, after outcome: Outcome? = nil) {
        if isTracing { traceEnd(of: request, outcome) }
        requests.give(back: request)
    }
}
