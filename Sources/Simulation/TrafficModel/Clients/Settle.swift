import SimKernel

/// How clients complete, time out and retry requests.
extension TrafficWorld {
    /// Handles an attempt's answer or failure when it reaches the client.
    mutating func settle(_ request: Int32) {
        switch requests[request].kind {
        case .call: break
        case .storeRead: return answerStoreRead(request)
        case .orphan, .check: return release(request)
        }
        let outcome = requests[request].outcome
        endAttempt(request, outcome)
        if let pause = pauseBeforeRetry(request, outcome) {
            if isTracing { traceRetry(of: request, in: request, after: outcome) }
            requests[request].state = .backingOff
            requests[request].server = TrafficRequest.none
            queue.schedule(.retry(request: request, generation: requests[request].generation), at: now &+ pause)
        } else {
            finish(request, outcome)
        }
    }

    /// Times out the requests whose deadline has passed. Their servers keep working on them.
    mutating func expire(client c: Int) {
        guard clients[c].timerAt == now else { return }
        while let deadline = nextDeadline(c), deadline <= now { giveUp(clients[c].oldest) }
        scheduleDeadline(c)
    }

    /// Sets the clients' only timer. An event that was scheduled for another time is ignored.
    mutating func scheduleDeadline(_ c: Int) {
        let deadline: Micros? = nextDeadline(c)
        clients[c].timerAt = deadline
        if let deadline { queue.schedule(.deadline(client: Int32(c)), at: deadline) }
    }

    private func nextDeadline(_ c: Int) -> Micros? {
        guard clients[c].timeout >= 0, clients[c].oldest >= 0 else { return nil }
        return max(now, requests[clients[c].oldest].sentAt &+ clients[c].timeout)
    }

    private mutating func giveUp(_ request: Int32) {
        endAttempt(request, .timeout)
        if isTracing { traceTimeout(of: request) }
        let call = requests[request]
        requests[request].kind = .orphan
        if call.server >= 0 { servers[Int(call.server)].lastFailure = now }
        if call.pool >= 0 { noteForEjection(request, .timeout) }
        if let pause = pauseBeforeRetry(request, .timeout), let again = requests.take(copying: call) {
            if isTracing { traceRetry(of: request, in: again, after: .timeout) }
            requests[again].state = .backingOff
            requests[again].server = TrafficRequest.none
            requests[again].next = TrafficRequest.none
            requests[again].pool = -1
            queue.schedule(.retry(request: again, generation: requests[again].generation), at: now &+ pause)
        } else {
            conclude(call, .timeout)
        }
    }

    /// Cancels an attempt's deadline, and reports its outcome to the breaker.
    @inline(__always)
    mutating func endAttempt(_ request: Int32, _ outcome: Outcome) {
        guard !requests[request].isDetached else { return }
        let c = Int(requests[request].client)
        clients[c].unlink(request, in: &requests)
        guard clients[c].hasBreaker, let before = clients[c].breaker?.state else { return }
        clients[c].breaker?.note(isFailure: outcome.isRetried, at: now)
        noteBreaker(c, before: before)
    }

    /// The delay before a retry; nil if the request is not retried.
    ///
    /// Exponential backoff. With jitter, the delay is a random fraction of it ("full jitter", AWS Architecture Blog,
    /// 2015).
    private mutating func pauseBeforeRetry(_ request: Int32, _ outcome: Outcome) -> Micros? {
        guard outcome.isRetried else { return nil }
        let c = Int(requests[request].client)
        let attempt = Int(requests[request].attempt)
        guard let retries = clients[c].settings.retries, attempt < retries.attempts else { return nil }
        guard !clients[c].isCall || mayRetry(call: request) else { return nil }
        guard clients[c].budget.takeToken() else {
            if isTracing { traceSpentBudget(of: request) }
            return nil
        }
        let longest = Double(retries.longest)
        var pause = Double(retries.backoff)
        for _ in 1..<max(attempt, 1) { pause = min(pause * retries.factor, longest) }
        pause = min(pause, longest)
        if retries.hasJitter { pause *= clients[c].generator.unit() }
        return max(1, Micros(pause))
    }

    mutating func finish(_ request: Int32, _ outcome: Outcome) {
        let call = requests[request]
        release(request, after: outcome)
        conclude(call, outcome)
    }

    /// Ends a request of clients, or a call, after its last attempt.
    @inline(__always)
    mutating func conclude(_ request: TrafficRequest, _ outcome: Outcome) {
        let c = Int(request.client)
        guard clients[c].isCall else {
            return conclude(
                client: c, user: request.user, endpoint: Int(request.endpoint), intended: request.intended,
                started: request.started, outcome, attempts: Int(request.attempt))
        }
        clients[c].end(at: now, started: request.started, outcome)
        answerCaller(of: request, outcome)
        updateCache(after: request, outcome)
    }

    /// A request has ended; a closed load's user continues.
    mutating func conclude(
        client c: Int, user: Int32, endpoint: Int, intended: Micros, started: Micros, _ outcome: Outcome, attempts: Int
    ) {
        clients[c].end(at: now, started: started, outcome)
        outcomes[Int(outcome.rawValue)] &+= 1
        if clients[c].isRecorded {
            clients[c].records.append(
                TrafficRecord(
                    intended: intended, started: started, ended: now, outcome: outcome, endpoint: endpoint,
                    attempts: attempts))
        }
        if clients[c].isClosed, clients[c].isRunning, case .closed(let users) = clients[c].settings.load,
            user >= 0
        {
            scheduleNextRequest(client: c, user: user, users, isFailure: outcome != .ok)
        }
    }

    /// After an error a user waits at least a millisecond; otherwise virtual time might never advance.
    private mutating func scheduleNextRequest(
        client c: Int, user: Int32, _ users: ClientSettings.Users, isFailure: Bool
    ) {
        let earliest = isFailure ? now &+ 1_000 : now
        var next: Micros
        if let pacing = users.pacing {
            next = clients[c].users[Int(user)].due &+ pacing
            clients[c].users[Int(user)].due = next
        } else if users.isFixed || users.thinkTime == 0 {
            next = now &+ users.thinkTime
        } else {
            next = now &+ Micros(clients[c].generator.exponential(mean: Double(users.thinkTime)))
        }
        next = max(next, earliest)
        queue.schedule(.userReady(client: Int32(c), user: user, epoch: clients[c].epoch), at: next)
    }
}
