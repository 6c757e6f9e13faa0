package import PlatformCore
package import SimKernel

/// A global balancer's configuration.
package struct GlobalSettings: Sendable, Hashable {
    package enum Policy: String, Sendable, CaseIterable {
        /// The nearest healthy balancer.
        case latency
        /// At random, in proportion to the weights.
        case weight
        /// The first healthy balancer, in the order given.
        case failover
    }

    package struct Member: Sendable, Hashable {
        package var balancer: String
        package var weight = 1
    }

    package var name: String
    package var policy = Policy.latency
    package var members: [Member]
    /// The interval between health checks of each member.
    package var interval: Micros = .seconds(10 as Int64)
    package var rise = 1
    package var fall = 2
    /// How long clients cache an answer, under the latency and failover policies.
    package var ttl: Micros = 0
}

/// A DNS-style balancer over balancers: it tells clients which one to use, and sees no requests itself.
package struct GlobalBalancer: Sendable {
    package struct Member: Sendable {
        package let balancer: Int32
        let weight: Int
        package internal(set) var check = HealthCheck.up
        var chosen: Int64 = 0

        package var isUp: Bool { check.isUp }
    }

    static let limit = 8

    package internal(set) var settings: GlobalSettings
    package internal(set) var members: [Member]
    var generator: Generator
    /// A check that was scheduled for another time, under earlier settings, is skipped.
    var nextCheck: Micros = 0

    /// Chooses a balancer for a client with these delays to each; nil if none is healthy.
    mutating func choose(delays: [Micros]) -> Int32? {
        var best: Int?
        switch settings.policy {
        case .failover: best = members.firstIndex { $0.isUp }
        case .latency:
            for (place, member) in members.enumerated() where member.isUp {
                if best.map({ delays[Int(member.balancer)] < delays[Int(members[$0].balancer)] }) ?? true {
                    best = place
                }
            }
        case .weight:
            let total = members.reduce(0) { $0 + ($1.isUp ? $1.weight : 0) }
            var drawn = Int(generator.below(UInt64(total)))
            best = members.firstIndex { member in
                guard member.isUp else { return false }
                drawn -= member.weight
                return drawn < 0
            }
        }
        guard let best else { return nil }
        members[best].chosen &+= 1
        return members[best].balancer
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(settings.name)
        for member in members { trace.combine(Int64(member.check.against) << 1 | (member.isUp ? 1 : 0)) }
    }
}

extension TrafficWorld {
    /// The balancer for a client's attempt; -1 if its global balancer has no healthy member.
    @inline(__always)
    package mutating func balancer(for c: Int) -> Int {
        let target = clients[c].target
        return target >= 0 ? Int(target) : ask(global: -2 - Int(target), for: c)
    }

    private mutating func ask(global g: Int, for c: Int) -> Int {
        if now < clients[c].resolvedUntil { return Int(clients[c].resolved) }
        let answer = globals[g].choose(delays: clients[c].delays) ?? -1
        if globals[g].settings.policy != .weight, answer >= 0 {
            clients[c].resolved = answer
            clients[c].resolvedUntil = now &+ globals[g].settings.ttl
        }
        return Int(answer)
    }

    mutating func scheduleGlobalCheck(_ g: Int) {
        globals[g].nextCheck = now &+ globals[g].settings.interval
        queue.schedule(.globalCheck(global: Int32(g)), at: globals[g].nextCheck)
    }

    /// Runs a global balancer's health checks on its members.
    mutating func checkMembers(of g: Int) {
        guard now == globals[g].nextCheck else { return }
        let settings = globals[g].settings
        scheduleGlobalCheck(g)
        for place in globals[g].members.indices {
            let b = Int(globals[g].members[place].balancer)
            let isOK = isOK(b)
            guard
                globals[g].members[place].check.record(isOK, rise: settings.rise, fall: settings.fall, at: now)
            else { continue }
            notices.append(
                TrafficNotice(
                    kind: .backendHealth, at: now, subject: balancers[b].settings.name, owner: settings.name,
                    from: isOK ? "DOWN" : "UP", to: isOK ? "UP" : "DOWN"))
        }
    }

    /// Whether every route of a balancer leads to a server that runs.
    private func isOK(_ b: Int) -> Bool {
        !balancers[b].isDown
            && balancers[b].pools.allSatisfy { pool in
                pool.eligible.contains { servers[Int(pool.members[Int($0)].server)].isRunning }
            }
    }
}
