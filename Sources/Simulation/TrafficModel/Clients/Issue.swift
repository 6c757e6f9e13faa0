import SimKernel

/// How clients issue requests.
extension TrafficWorld {
    /// Issues an open load's next request, and schedules the one after it.
    mutating func arrive(client c: Int, epoch: Int32) {
        guard clients[c].epoch == epoch else { return }
        scheduleArrival(c)
        let population = clients[c].users.count
        let user =
            population == 0
            ? TrafficRequest.none : Int32(truncatingIfNeeded: clients[c].generator.below(UInt64(population)))
        issue(client: c, user: user, intended: now)
    }

    @inline(__always)
    mutating func scheduleArrival(_ c: Int) {
        let gap = clients[c].meanGap
        if gap > 0 {
            let span = max(1, Micros(min(clients[c].generator.exponential(mean: gap), 9e15) + 0.5))
            return queue.schedule(.arrival(client: Int32(c), epoch: clients[c].epoch), at: now &+ span)
        }
        guard case .open(let schedule) = clients[c].settings.load else { return }
        let start = clients[c].scheduleStart
        guard let next = schedule.next(after: now &- start, &clients[c].generator) else { return }
        queue.schedule(.arrival(client: Int32(c), epoch: clients[c].epoch), at: start &+ next)
    }

    mutating func ready(client c: Int, user: Int32, epoch: Int32) {
        guard clients[c].epoch == epoch else { return }
        guard case .closed(let users) = clients[c].settings.load else { return }
        if let length = users.sessionLength { replaceUserIfDue(client: c, user: Int(user), every: length) }
        issue(client: c, user: user, intended: users.pacing == nil ? now : clients[c].users[Int(user)].due)
    }

    /// Replaces a user whose session is over with a new one. The users leave at evenly spaced times.
    private mutating func replaceUserIfDue(client c: Int, user: Int, every length: Micros) {
        let known = clients[c].users[user]
        if let end = known.leavesAt {
            guard now >= end else { return }
            disconnect(client: c, user: user)
            forgetSession(sessionHolder: known.session, incarnation: known.sessionIncarnation, isLost: false)
            clients[c].users[user] = TrafficUser(due: known.due)
        }
        let phase = length * Micros(user) / Micros(clients[c].users.count)
        clients[c].users[user].leavesAt = now + length - (now + phase) % length
    }

    /// Starts a request and sends its first attempt, unless the breaker is open or no slot is free.
    mutating func issue(client c: Int, user: Int32, intended: Micros) {
        guard sent < Self.requestLimit else { return stopAll() }
        let endpoint = clients[c].drawEndpoint()
        clients[c].begin(at: now, started: now)
        let isAllowed = breakerAllows(c)
        guard isAllowed, let request = requests.take() else {
            let outcome: Outcome = isAllowed ? .exhausted : .breakerOpen
            if isTracing {
                traceRequest(of: c, endpoint: endpoint, in: Self.noSlot)
                traceEnd(of: Self.noSlot, outcome)
            }
            return conclude(
                client: c, user: user, endpoint: endpoint, intended: intended, started: now, outcome, attempts: 0)
        }
        if isTracing { traceRequest(of: c, endpoint: endpoint, in: request) }
        let key: Int32 = clients[c].drawKey()
        let path: Int16 = clients[c].paths[endpoint]
        update(&requests[request]) { [now] in
            $0.kind = .call
            $0.client = Int32(c)
            $0.user = user
            $0.intended = intended
            $0.started = now
            $0.endpoint = Int16(endpoint)
            $0.path = path
            $0.attempt = 1
            $0.key = key
        }
        send(request, of: c)
    }

    /// An attempt goes to the client's balancer.
    mutating func send(_ request: Int32, of c: Int) {
        if isTracing { traceSpan(.network, of: request) }
        sent &+= 1
        clients[c].log.countAttempt()
        requests[request].sentAt = now
        if !requests[request].isDetached { clients[c].link(request, in: &requests) }
        if clients[c].timerAt == nil { scheduleDeadline(c) }
        let balancer = balancer(for: c)
        guard balancer >= 0 else {
            requests[request].outcome = .noServer
            return settle(request)
        }
        update(&requests[request]) { ($0.balancer, $0.state) = (Int16(balancer), .travelling) }
        let delay = clients[c].delays[balancer]
        if delay == 0 {
            dispatch(request)
        } else {
            queue.schedule(
                .reached(request: request, generation: requests[request].generation), at: now &+ delay)
        }
    }

    mutating func reach(_ request: Int32) {
        guard requests[request].kind == .call else { return release(request) }
        dispatch(request)
    }

    mutating func sendAgain(_ request: Int32) {
        let c = Int(requests[request].client)
        guard requests[request].isDetached || breakerAllows(c) else {
            requests[request].outcome = .breakerOpen
            return finish(request, .breakerOpen)
        }
        requests[request].attempt &+= 1
        clients[c].log.retry(at: now)
        send(request, of: c)
    }

    @inline(__always)
    mutating func breakerAllows(_ c: Int) -> Bool {
        guard clients[c].hasBreaker, let before = clients[c].breaker?.state else { return true }
        let allows = clients[c].breaker?.allows(at: now) ?? true
        noteBreaker(c, before: before)
        return allows
    }

    mutating func noteBreaker(_ c: Int, before: CircuitBreaker.State) {
        guard let after = clients[c].breaker?.state, after != before else { return }
        notices.append(
            TrafficNotice(
                kind: .breaker, at: now, subject: clients[c].settings.name, owner: clients[c].settings.target,
                from: before.rawValue, to: after.rawValue))
    }
}
