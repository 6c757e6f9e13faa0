import SimKernel

/// Balancers' health checks of their servers.
extension TrafficWorld {
    /// Schedules the first check of a server that has just joined a balancer, at a random offset within the interval.
    mutating func scheduleCheck(of s: Int, by b: Int) {
        guard let check = balancers[b].settings.check else { return }
        let phase = Micros(balancers[b].generator.below(UInt64(check.interval))) &+ 1
        queue.schedule(
            .checkDue(balancer: Int32(b), server: Int32(s), epoch: balancers[b].epoch), at: now &+ phase)
    }

    package mutating func check(server s: Int, by b: Int, epoch: Int32) {
        guard balancers[b].epoch == epoch, let check = balancers[b].settings.check,
            balancers[b].pools.contains(where: { $0.place(of: Int32(s)) != nil })
        else { return }
        if !check.isSequential { scheduleNext(check, of: s, by: b, epoch: epoch) }
        guard servers[s].isRunning, check.isRequest, let request = requests.take() else {
            return noteCheck(of: s, by: b, epoch: epoch, isOK: servers[s].isRunning)
        }
        requests[request].checkEpoch = epoch
        requests[request].kind = .check
        requests[request].client = TrafficRequest.none
        requests[request].user = TrafficRequest.none
        requests[request].balancer = Int16(b)
        requests[request].path = 0
        queue.schedule(
            .checkExpired(request: request, generation: requests[request].generation), at: now &+ check.timeout)
        admit(request, to: s)
    }

    /// Handles a check that the server has answered or rejected.
    mutating func endCheck(_ request: Int32) {
        let (server, b) = (Int(requests[request].server), Int(requests[request].balancer))
        let (isOK, epoch) = (requests[request].outcome == .ok, requests[request].checkEpoch)
        requests.give(back: request)
        noteCheck(of: server, by: b, epoch: epoch, isOK: isOK)
    }

    /// Fails a check that has timed out. The server keeps working on it.
    mutating func expireCheck(_ request: Int32) {
        let (server, b) = (Int(requests[request].server), Int(requests[request].balancer))
        requests[request].kind = .orphan
        noteCheck(of: server, by: b, epoch: requests[request].checkEpoch, isOK: false)
    }

    private mutating func scheduleNext(_ check: BalancerSettings.Check, of s: Int, by b: Int, epoch: Int32) {
        queue.schedule(.checkDue(balancer: Int32(b), server: Int32(s), epoch: epoch), at: now &+ check.interval)
    }

    private mutating func noteCheck(of s: Int, by b: Int, epoch: Int32, isOK: Bool) {
        guard let check = balancers[b].settings.check else { return }
        if check.isSequential { scheduleNext(check, of: s, by: b, epoch: epoch) }
        var hasChanged = false
        for p in balancers[b].pools.indices {
            let changed = balancers[b].pools[p].note(Int32(s), isOK: isOK, check, at: now)
            hasChanged = hasChanged || changed
        }
        guard hasChanged else { return }
        notifyHealth(of: Int32(s), by: b, from: isOK ? "DOWN" : "UP", to: isOK ? "UP" : "DOWN")
    }
}
