import SimKernel

/// How a server queues and serves requests.
extension TrafficWorld {
    /// Gives a request to a free worker, queues it, or rejects it.
    mutating func admit(_ request: Int32, to s: Int) {
        if isTracing { traceArrival(of: request, at: s) }
        requests[request].server = Int32(s)
        let (kind, path) = (requests[request].kind, Int(requests[request].path))
        servers[s].countArrival(of: kind, at: now)
        if kind == .call { services[Int(servers[s].service)].tallies[path].arrived &+= 1 }
        guard servers[s].isRunning else { return reject(request, from: s, .refused) }
        requests[request].enqueued = now
        if servers[s].busy < servers[s].workers {
            servers[s].account(now)
            begin(request, at: s)
        } else if servers[s].queued < servers[s].queueLimit {
            requests[request].state = .queued
            servers[s].waiting.append(request, in: &requests)
        } else {
            return reject(request, from: s, .overloaded)
        }
        weigh(s)
    }

    /// Fails a request without serving it.
    mutating func reject(_ request: Int32, from s: Int, _ outcome: Outcome) {
        servers[s].failed &+= 1
        if recording != nil { countResponse(to: request, at: s, outcome) }
        if requests[request].kind == .check { servers[s].checksFailed &+= 1 }
        if requests[request].kind == .call {
            services[Int(servers[s].service)].tallies[Int(requests[request].path)].failed &+= 1
            servers[s].lastFailure = now
        }
        respond(request, outcome)
    }

    /// Starts a request on a worker. The caller must have called `account`.
    @inline(__always)
    private mutating func begin(_ request: Int32, at s: Int) {
        update(&servers[s]) { [now] in
            $0.busy &+= 1
            $0.lastStart = now
        }
        let service = Int(servers[s].service)
        if services[service].store >= 0, requests[request].kind != .check {
            servers[s].blocked &+= 1
            readSession(request, of: service)
        } else {
            work(on: request, at: s, of: service)
        }
    }

    @inline(__always)
    private mutating func work(on request: Int32, at s: Int, of service: Int) {
        if isTracing { traceSpan(.work, of: request) }
        let fails =
            servers[s].failureShare > 0 && requests[request].kind != .check
            && services[service].generator.unit() < servers[s].failureShare
        update(&requests[request]) { ($0.state, $0.outcome) = (.inService, fails ? .serverError : .ok) }
        let time: Micros =
            switch requests[request].kind {
            case _ where fails: Self.checkTime
            case .check: Self.checkTime
            case .storeRead: draw(mean: Double(services[service].settings.time.mean), at: s, of: service)
            case .call, .orphan: draw(mean: services[service].means[Int(requests[request].path)], at: s, of: service)
            }
        if servers[s].limitMillis > 0 { return workWithinQuota(request, at: s, for: time) }
        queue.schedule(.served(request: request, generation: requests[request].generation), at: now &+ time)
    }

    /// A worker's time for a health check or an error, or to detect a missing path or store.
    static let checkTime: Micros = 1_000

    @inline(__always)
    private mutating func draw(mean: Double, at s: Int, of service: Int) -> Micros {
        guard mean >= 0 else { return Self.checkTime }
        return services[service].settings.time.draw(
            mean: mean * servers[s].slowdownFactor, &services[service].generator)
    }

    /// Ends a worker's own work on a request, which then departs unless the service has calls.
    mutating func serve(_ request: Int32) {
        let s = Int(requests[request].server)
        let outcome: Outcome
        if requests[request].outcome == .serverError, requests[request].state == .inService {
            outcome = .serverError
        } else if requests[request].kind != .call {
            outcome = .ok
        } else if requests[request].state == .awaitingStore {
            outcome = .storeDown
        } else if services[Int(servers[s].service)].means[Int(requests[request].path)] < 0 {
            outcome = .notFound
        } else {
            outcome = session(request, at: s)
        }
        if outcome == .ok, beginCalls(for: request, at: s) { return }
        depart(request, from: s, outcome)
    }

    /// Answers a request, and lets its worker take the next one.
    mutating func depart(_ request: Int32, from s: Int, _ outcome: Outcome) {
        servers[s].freeWorker(from: requests[request], outcome, at: now)
        if requests[request].kind == .call { note(request, at: s, outcome) }
        if recording != nil { countResponse(to: request, at: s, outcome) }
        if servers[s].surplusWorkers > 0 {
            servers[s].surplusWorkers &-= 1
            servers[s].workers &-= 1
        } else {
            takeNext(at: s)
        }
        respond(request, outcome)
        if servers[s].state == .draining { leaveIfIdle(s) }
    }

    @inline(__always)
    private mutating func note(_ request: Int32, at s: Int, _ outcome: Outcome) {
        let (service, path) = (Int(servers[s].service), Int(requests[request].path))
        services[service].tallies[path].count(outcome, after: now &- requests[request].enqueued)
    }

    /// Starts the request at the front of the queue, dropping those that have exceeded the queue timeout.
    @inline(__always)
    mutating func takeNext(at s: Int) {
        while true {
            let next = servers[s].waiting.removeFirst(from: &requests)
            guard next >= 0 else {
                let service = Int(servers[s].service)
                if services[service].messages.count > 0 { deliverMessages(of: service) }
                return
            }
            if now &- requests[next].enqueued > servers[s].queueTimeout, requests[next].kind != .check {
                if isTracing { traceQueueTimeout(of: next, at: s, since: requests[next].enqueued) }
                reject(next, from: s, .overloaded)
                continue
            }
            return begin(next, at: s)
        }
    }

    // MARK: Sessions

    /// Looks up or creates the user's session, and returns `.sessionLost` if an earlier one is not available here.
    @inline(__always)
    private mutating func session(_ request: Int32, at s: Int) -> Outcome {
        let user = requests[request].user
        guard user >= 0, requests[request].kind == .call else { return .ok }
        let service = Int(servers[s].service)
        guard services[service].settings.sessions != .none else { return .ok }
        let store = Int(services[service].store)
        let sessionHolder = store >= 0 ? -2 - Int32(store) : Int32(s)
        let incarnation = store >= 0 ? services[store].storeIncarnation : servers[s].sessionIncarnation
        let c = Int(requests[request].client)
        let (known, knownLife) = (clients[c].users[Int(user)].session, clients[c].users[Int(user)].sessionIncarnation)
        if known == sessionHolder, knownLife == incarnation { return .ok }
        forgetSession(sessionHolder: known, incarnation: knownLife)
        storeSession(at: s, store: store)
        clients[c].users[Int(user)].session = sessionHolder
        clients[c].users[Int(user)].sessionIncarnation = incarnation
        return known == TrafficRequest.none ? .ok : .sessionLost
    }

    /// Blocks the worker while it reads from the session store.
    private mutating func readSession(_ request: Int32, of service: Int) {
        requests[request].state = .awaitingStore
        let store = Int(services[service].store)
        guard let read = requests.take() else { return fail(read: nil, for: request) }
        if isTracing { traceSessionRead(read, from: store, for: request) }
        requests[read].kind = .storeRead
        requests[read].parent = request
        requests[read].parentGeneration = requests[request].generation
        requests[read].path = 0
        requests[read].user = TrafficRequest.none
        guard let server = services[store].servers.first(where: { servers[Int($0)].state == .up }),
            servers[Int(server)].queued < servers[Int(server)].queueLimit
        else { return fail(read: read, for: request) }
        admit(read, to: Int(server))
    }

    /// An unavailable store is detected after one millisecond.
    private mutating func fail(read: Int32?, for request: Int32) {
        if let read {
            requests[read].outcome = .refused
            requests[read].state = .returning
            queue.schedule(.answered(request: read, generation: requests[read].generation), at: now &+ Self.checkTime)
        } else {
            queue.schedule(
                .served(request: request, generation: requests[request].generation), at: now &+ Self.checkTime)
        }
    }

    /// Resumes the worker after the store's answer, or fails its request.
    mutating func answerStoreRead(_ read: Int32) {
        let (parent, generation) = (requests[read].parent, requests[read].parentGeneration)
        let outcome = requests[read].outcome
        release(read, after: outcome)
        guard requests.holds(parent, generation), requests[parent].state == .awaitingStore else { return }
        let s = Int(requests[parent].server)
        if outcome == .ok {
            servers[s].account(now)
            servers[s].blocked &-= 1
            work(on: parent, at: s, of: Int(servers[s].service))
        } else {
            depart(parent, from: s, .storeDown)
        }
    }
}
