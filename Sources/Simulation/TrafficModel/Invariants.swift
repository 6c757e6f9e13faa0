/// Invariants that hold between any two events.
extension TrafficWorld {
    /// The first violated invariant of each kind; empty if all hold. It scans the whole state.
    package var violations: [String] {
        [clientViolation(), serverViolation(), balancerViolation(), callViolation()].compactMap(\.self)
    }

    /// The requests in the whole world, including those that nobody waits for, but not health checks.
    package var unfinishedRequests: Int { requests.slots.count { $0.state != .free && $0.kind != .check } }

    /// Checks that issued = answered + failed + in flight, in counters and slots, and that Little's law holds exactly.
    private func clientViolation() -> String? {
        var calls = [Int64](repeating: 0, count: clients.count)
        var used = 0
        for request in requests.slots where request.state != .free {
            used += 1
            if request.kind == .call { calls[Int(request.client)] += 1 }
        }
        guard used == requests.used else { return "\(used) slots are used, not \(requests.used)" }
        for (c, client) in clients.enumerated() {
            let name = client.settings.name
            guard client.issued == client.answered + client.failed + client.inFlight else {
                return
                    "\(name): issued \(client.issued) is not answered \(client.answered) + failed \(client.failed) + in flight \(client.inFlight)"
            }
            guard calls[c] == client.inFlight else {
                return "\(name): \(calls[c]) requests are on their way, \(client.inFlight) are counted"
            }
            let error = client.littlesLawError(now)
            guard error == 0 else {
                return "\(name): the integral of requests in flight is off their times by \(error)"
            }
            let log = client.log.sum(from: .min, to: .max)
            guard log.issued == client.issued, log.answered == client.answered, log.failed == client.failed else {
                return "\(name): windows and counters differ"
            }
        }
        return nil
    }

    /// Checks that every arrival is done, failed or still held, and that nothing arrived after a server closed.
    private func serverViolation() -> String? {
        var queued = [Int32](repeating: 0, count: servers.count)
        var busy = queued
        var blocked = queued
        for request in requests.slots where request.server >= 0 {
            if [.awaitingStore, .awaitingCalls].contains(request.state) { blocked[Int(request.server)] += 1 }
            switch request.state {
            case .queued: queued[Int(request.server)] += 1
            case .inService, .awaitingStore, .awaitingCalls: busy[Int(request.server)] += 1
            case .free, .travelling, .returning, .backingOff, .published, .coalesced: break
            }
        }
        for (s, server) in servers.enumerated() {
            guard server.strays == 0 else { return "\(server.name) was drained and got \(server.strays) requests" }
            guard server.arrivals == server.done + server.failed + Int64(server.held) else {
                return
                    "\(server.name): \(server.arrivals) came, \(server.done) are done, \(server.failed) failed, \(server.held) are there"
            }
            guard queued[s] == server.queued, busy[s] == server.busy else {
                return
                    "\(server.name) counts \(server.queued) waiting and \(server.busy) served, there are \(queued[s]) and \(busy[s])"
            }
            guard blocked[s] == server.blocked else {
                return "\(server.name) counts \(server.blocked) blocked workers, there are \(blocked[s])"
            }
            guard server.memory.sessions == storedSessions(of: s) else {
                return "\(server.name) counts \(server.memory.sessions) sessions, there are \(storedSessions(of: s))"
            }
            guard server.busy <= server.workers, server.isRunning || server.held == 0 else {
                return "\(server.name) is \(server.state.rawValue) with \(server.held) requests"
            }
        }
        return nil
    }

    /// The number of sessions that a server should hold, counted from the users.
    private func storedSessions(of s: Int) -> Int64 {
        let service = Int(servers[s].service)
        guard servers[s].isRunning else { return 0 }
        let isStore = services.contains { $0.store == Int32(service) }
        let (sessionHolder, incarnation) =
            isStore
            ? (-2 - Int32(service), services[service].storeIncarnation) : (Int32(s), servers[s].sessionIncarnation)
        return clients.reduce(0) { sum, client in
            sum
                + client.users.reduce(0) {
                    $0 + ($1.session == sessionHolder && $1.sessionIncarnation == incarnation ? 1 : 0)
                }
        }
    }

    /// Checks each balancer's connection counts against the actual open requests and connections.
    private func balancerViolation() -> String? {
        for (b, balancer) in balancers.enumerated() {
            for (p, pool) in balancer.pools.enumerated() {
                var open = [Int32](repeating: 0, count: servers.count)
                for request in requests.slots where request.state != .free && Int(request.balancer) == b {
                    if Int(request.pool) == p { open[Int(request.server)] += 1 }
                }
                for user in clients.lazy.flatMap(\.users) where user.connection >= 0 {
                    if Int(user.connectionBalancer) == b, Int(user.connectionPool) == p {
                        open[Int(user.connection)] += 1
                    }
                }
                for member in pool.members where member.connections != open[Int(member.server)] {
                    return
                        "\(balancer.settings.name) counts \(member.connections) open at \(servers[Int(member.server)].name), there are \(open[Int(member.server)])"
                }
            }
        }
        return nil
    }
}
