import PlatformCore
import QueryLanguage
import SimKernel

extension TrafficWorld {
    /// Changes running clients. Their figures, their requests in flight and the sessions of remaining users are kept.
    mutating func configure(client c: Int, _ settings: ClientSettings) throws(CommandError) {
        try checkChange(ofClient: c, to: settings)
        let target = Int32(try target(named: settings.target))
        let old: ClientSettings = clients[c].settings
        if target != clients[c].target || settings.region != old.region {
            for user in clients[c].users.indices { disconnect(client: c, user: user) }
            clients[c].target = target
            clients[c].resolvedUntil = .min
        }
        removeUsers(of: c, from: settings.userCount)
        clients[c].apply(settings)
        resolve(client: c)
        if settings.timeout != old.timeout { scheduleDeadline(c) }
        if settings.load != old.load { restartLoad(of: c, after: old) }
        if settings.load != old.load || settings.duration != old.duration { scheduleEnd(c) }
        reconfigurations += 1
    }

    /// Abandons the clients' requests in flight. Servers still finish those that they hold.
    mutating func abandonRequests(of c: Int) {
        for request in calls(of: c) {
            requests[request].kind = .orphan
            if requests[request].state == .backingOff { release(request) }
        }
        clients[c].timerAt = nil
    }

    private func checkChange(ofClient c: Int, to settings: ClientSettings) throws(CommandError) {
        guard !clients[c].isRecorded else {
            throw .illegalOperation("Clients \(settings.name) belong to a stress test. Start another test instead.")
        }
        guard !fixedNames.contains(settings.name) else {
            throw .illegalOperation(
                "The options of \(settings.name) are set by the lab. traffic.rate changes their request rate.")
        }
        try checkRunning(client: c)
        if let duration = settings.duration, clients[c].startedAt &+ duration < now {
            let elapsed: String = Options.text(now - clients[c].startedAt)
            throw .badValue("duration counts from the start, and \(settings.name) started \(elapsed) ago.")
        }
        try checkNewNames(settings)
    }

    func checkRunning(client c: Int) throws(CommandError) {
        guard clients[c].isRunning else {
            throw .illegalOperation(
                "Clients \(clients[c].settings.name) have stopped. Restart them with traffic.start.")
        }
    }

    private func calls(of c: Int) -> [Int32] {
        (0..<Int32(requests.slots.count)).filter { (slot: Int32) -> Bool in
            let request: TrafficRequest = requests[slot]
            return request.state != .free && request.kind == .call && Int(request.client) == c
        }
    }

    /// Removes the users from index `first` on. Their requests in flight continue without a user.
    private mutating func removeUsers(of c: Int, from first: Int) {
        guard first < clients[c].users.count else { return }
        for index in first..<clients[c].users.count {
            disconnect(client: c, user: index)
            let user: TrafficUser = clients[c].users[index]
            forgetSession(sessionHolder: user.session, incarnation: user.sessionIncarnation, isLost: false)
        }
        for request in calls(of: c) where Int(requests[request].user) >= first {
            requests[request].user = TrafficRequest.none
        }
    }

    private mutating func restartLoad(of c: Int, after old: ClientSettings) {
        clients[c].epoch &+= 1
        switch (clients[c].settings.load, old.load) {
        case (.open(let schedule), .open(let earlier)) where schedule.points == earlier.points:
            scheduleArrival(c)
        case (.open, _):
            clients[c].scheduleStart = now
            scheduleArrival(c)
        case (.closed(let users), _):
            schedule(users, of: c, firstNew: old.userCount)
        }
    }

    /// Idle users continue at random times, so that the change itself causes no burst. New users follow the ramp.
    private mutating func schedule(_ users: ClientSettings.Users, of c: Int, firstNew: Int) {
        var waiting: Set<Int32> = []
        // Under a rate, a user may have sent several requests. Only one of them may trigger the next.
        for request in calls(of: c) where !waiting.insert(requests[request].user).inserted {
            requests[request].user = TrafficRequest.none
        }
        for user in 0..<users.count {
            clients[c].users[user].due = now
            guard !waiting.contains(Int32(user)) else { continue }
            let pause: Double
            if user >= firstNew, users.ramp > 0 {
                pause = Double(users.ramp) * Double(user - firstNew) / Double(users.count - firstNew)
            } else {
                pause = Double(users.pacing ?? users.thinkTime) * clients[c].generator.unit()
            }
            let due: Micros = now &+ Micros(pause)
            clients[c].users[user].due = due
            queue.schedule(.userReady(client: Int32(c), user: Int32(user), epoch: clients[c].epoch), at: due)
        }
    }
}
