import SimKernel

/// How a worker calls other services after its own work.
extension TrafficWorld {
    /// Begins the calls of a request that a server has worked on. Returns false if it makes no calls, as with health
    /// checks and session reads.
    @inline(__always)
    mutating func beginCalls(for request: Int32, at s: Int) -> Bool {
        let service = Int(servers[s].service)
        guard !services[service].calls.isEmpty, requests[request].state == .inService,
            requests[request].kind != .storeRead, requests[request].client >= 0,
            services[service].means[Int(requests[request].path)] >= 0
        else { return false }
        servers[s].blockWorker(at: now)
        if isTracing { traceSpan(.call, of: request) }
        update(&requests[request]) { ($0.state, $0.nextCall) = (.awaitingCalls, 0) }
        continueCalls(for: request)
        return true
    }

    /// Makes calls until the worker has to wait. The request departs after the last call, or after a failed one.
    mutating func continueCalls(for request: Int32) {
        let s = Int(requests[request].server)
        let service = Int(servers[s].service)
        let count = services[service].calls.count
        var next = Int(requests[request].nextCall)
        while next < count, requests[request].outcome == .ok {
            // The extra one keeps a call that ends at once from resuming the worker.
            requests[request].pendingCalls = 1
            repeat {
                issue(call: Int(services[service].calls[next]), for: request)
                next &+= 1
            } while next < count && clients[Int(services[service].calls[next])].call?.settings.mode == .parallel
            requests[request].nextCall = UInt8(next)
            requests[request].pendingCalls &-= 1
            if requests[request].pendingCalls > 0 { return }
        }
        depart(request, from: s, requests[request].outcome)
    }

    private mutating func issue(call c: Int, for parent: Int32) {
        guard let call = clients[c].call else { return }
        var request = TrafficRequest()
        request.client = Int32(c)
        request.intended = now
        request.started = now
        request.key = requests[parent].key
        request.consumer = call.consumer
        if call.settings.mode != .async {
            request.parent = parent
            request.parentGeneration = requests[parent].generation
            requests[parent].pendingCalls &+= Int16(call.settings.fanOut)
        }
        unmeteredCalls &+= call.settings.fanOut
        for _ in 0..<call.settings.fanOut where !answerFromCache(&request, for: parent) {
            start(call: request, for: parent)
        }
    }

    private mutating func start(call request: TrafficRequest, for parent: Int32) {
        let c = Int(request.client)
        clients[c].begin(at: now, started: now)
        let isAllowed = breakerAllows(c)
        let slot = isAllowed && sent < Self.requestLimit ? requests.take(copying: request) : nil
        if isTracing {
            traceCall(request, for: parent, in: slot ?? Self.noSlot, lookup: clients[c].cache == nil ? nil : .miss)
        }
        guard let slot else {
            let outcome: Outcome = isAllowed ? .exhausted : .breakerOpen
            if isTracing { traceEnd(of: Self.noSlot, outcome) }
            return conclude(request, outcome)
        }
        let endpoint = clients[c].drawEndpoint()
        requests[slot].path = clients[c].paths[endpoint]
        send(slot, of: c)
    }

    /// A call is not retried once its caller's process has ended, or the sandbox has reached its limit.
    func mayRetry(call request: Int32) -> Bool {
        let parent = requests[request].parent
        guard sent < Self.requestLimit else { return false }
        return parent < 0 ? true : requests.holds(parent, requests[request].parentGeneration)
    }

    /// Passes a call's outcome to the worker that waits for it, if any.
    ///
    /// The worker resumes in an event of its own, because a call can end while a server's queue is being changed.
    mutating func answerCaller(of request: TrafficRequest, _ outcome: Outcome) {
        let parent = request.parent
        guard parent >= 0, requests.holds(parent, request.parentGeneration) else { return }
        if outcome != .ok, clients[Int(request.client)].call?.settings.isOptional == false {
            requests[parent].outcome = .dependencyFailed
        }
        requests[parent].pendingCalls &-= 1
        guard requests[parent].pendingCalls == 0 else { return }
        queue.schedule(.callsEnded(request: parent, generation: request.parentGeneration), at: now)
    }
}
