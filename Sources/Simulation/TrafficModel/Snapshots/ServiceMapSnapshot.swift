import PlatformCore
package import SimKernel

/// Services, and the clients and calls that lead to them. Rates and shares cover the last few seconds.
package struct ServiceMapSnapshot: Sendable, Equatable {
    /// A group of clients, or a call of a service.
    package struct Caller: Sendable, Equatable {
        package let name: String
        /// The service that makes the call; nil for clients.
        package let service: String?
        package let target: String
        /// The services behind the target.
        package let services: [String]
        package let isRunning: Bool
        package let isAsync: Bool
        /// Attempts per second that were really sent, including retries.
        package let attemptRate: Double
        /// Attempts per request; 1 without retries.
        package let amplification: Double
        /// The share of the requests that failed after their retries; nil if none ended.
        package let errorRate: Double?
        package let attemptErrorRate: Double
        /// The messages of an asynchronous call that have failed for good.
        package let lost: Int
        package let mainFailure: TrafficSnapshot.Failures?
        /// The snapshot's figure of the answers and timeouts.
        package let latencyMs: Double?
        package let breaker: TrafficSnapshot.Client.Breaker?
        package let cache: Cache?
    }

    package struct Cache: Sendable, Equatable {
        package let size: Int
        package let entries: Int
        /// Lookups per second.
        package let rate: Double
        package let hitRate: Double?
        package let staleRate: Double?
        package let evictions: Int
        /// The seconds since its most recently used entry was stored.
        package let newestAge: Double?
        package let keys: [CachedKeys]
    }

    package struct Service: Sendable, Equatable {
        package let name: String
        /// Those that are down come first, and then the slow ones.
        package let servers: [String]
        /// The number of servers in each state. A faulty one fails a share of its requests.
        package let up: Int
        package let down: Int
        package let ejected: Int
        package let faulty: Int
        package let slow: Int
        /// Requests per second.
        package let rate: Double
        /// The shares of its workers and of its CPU that are in use.
        package let busy: Double
        package let cpu: Double
        /// Whether its workers have just changed, so that those shares describe its former size.
        package let isJustResized: Bool
        /// Requests and messages.
        package let queued: Int
        package let oldestSeconds: Double
        package let workers: Int
        /// Its size as configured. Draining servers do not count.
        package let serverCount: Int
        package let workersPerServer: Int
        package let receivesMessages: Bool
        /// The service that keeps its sessions.
        package let store: String?
    }

    package static let seconds: Int64 = 5

    package let callers: [Caller]
    package let balancers: [TrafficSnapshot.Balancer]
    package let services: [Service]
    /// One of `TrafficSnapshot.figures`.
    package let figure: String
}

extension TrafficWorld {
    /// The names of all services and calls.
    package var mapSubjects: [String] { serviceNames + callIndices.map { clients[$0].settings.name } }

    /// - Parameter names: Services and calls. The map has everything that their callers reach, or else all services.
    package func serviceMap(around names: [String], figure: String, lossesSince: Micros = 0) -> ServiceMapSnapshot {
        let shown = mapServices(around: names)
        let senders = clientIndices.filter { services(behind: clients[$0].target).contains(where: shown.contains) }
        let active = senders.filter { clients[$0].isRunning || clients[$0].inFlight > 0 }
        let callers = (active.isEmpty ? senders.suffix(1) : active) + shown.flatMap { services[$0].calls.map(Int.init) }
        let shownNames = shown.map { services[$0].settings.name }
        let entries = balancers.indices.filter {
            !balancers[$0].isHidden && balancers[$0].settings.serviceNames.contains(where: shownNames.contains)
        }
        let ejected = Set(balancers.flatMap(\.pools).flatMap(\.members).filter(\.isEjected).map(\.server))
        let keys = callers.compactMap { clients[$0].settings.keys }.first
        return ServiceMapSnapshot(
            callers: callers.map { mapCaller(clients[$0], figure: figure, keys: keys, lossesSince: lossesSince) },
            balancers: entries.map { snapshot(ofBalancer: $0, services: []) },
            services: shown.map { mapService($0, ejected: ejected) }, figure: figure)
    }

    private func mapServices(around names: [String]) -> [Int] {
        let callees: [[Int]] = services.map { service in
            service.calls.flatMap { services(behind: clients[Int($0)].target) }
                + (service.store >= 0 ? [Int(service.store)] : [])
        }
        func closure(of start: [Int], next: (Int) -> [Int]) -> [Int] {
            var found = start
            var position = 0
            while position < found.count {
                for service in next(found[position]) where !found.contains(service) { found.append(service) }
                position += 1
            }
            return found
        }
        let named = services.indices.filter { index in
            names.contains(services[index].settings.name)
                || services[index].calls.contains { names.contains(clients[Int($0)].settings.name) }
        }
        let callers = closure(of: named) { service in callees.indices.filter { callees[$0].contains(service) } }
        let reached = closure(of: callers) { callees[$0] }
        // A service that was just created is in focus, and must not hide all the others.
        let isUsed = clients.contains { services(behind: $0.target).contains(where: reached.contains) }
        return isUsed ? reached.sorted() : Array(services.indices)
    }

    private func mapCaller(_ client: TrafficClient, figure: String, keys: PopularKeys?, lossesSince: Micros)
        -> ServiceMapSnapshot.Caller
    {
        let second: Micros = .seconds(1 as Int64)
        let end = now / second * second
        let since = end - ServiceMapSnapshot.seconds * second
        // Rates from before a cache was added or flushed no longer apply.
        let ratesSince = max(since, client.cache.map { ($0.emptiedAt + second - 1) / second * second } ?? since)
        let seconds = max(1, (end - max(ratesSince, client.startedAt)).inSeconds)
        let recent = client.log.recent(since: since, now: now)
        let flow = ratesSince == since ? recent : client.log.recent(since: ratesSince, now: now)
        var waits = recent.latencies
        if client.timeout >= 0 { waits.record(client.timeout, times: UInt64(recent[.timeout])) }
        let latency = Double(figure.dropFirst()).map { waits.percentile($0).map(Double.init) } ?? waits.mean
        let failedAttempts = recent.retries + recent.failed - recent[.breakerOpen]
        let failure = Outcome.allCases.filter { $0 != .ok && recent[$0] > 0 }.max { recent[$0] < recent[$1] }
        let messages = client.call?.settings.mode == .async ? client.log.ended(since: lossesSince) : .zero
        return ServiceMapSnapshot.Caller(
            name: client.settings.name, service: client.call.map { services[$0.caller].settings.name },
            target: client.settings.target,
            services: services(behind: client.target).map { services[$0].settings.name },
            isRunning: client.isRunning, isAsync: client.call?.settings.mode == .async,
            attemptRate: Double(flow.attempts) / seconds,
            amplification: 1 + Double(recent.retries) / Double(max(recent.issued, recent.answered + recent.failed, 1)),
            errorRate: recent.success.map { 1 - $0 },
            attemptErrorRate: Double(failedAttempts) / Double(max(recent.attempts, 1)),
            lost: Int(messages.wrappedSum() - messages[Int(Outcome.ok.rawValue)]),
            mainFailure: failure.map { TrafficSnapshot.Failures(outcome: $0, count: Int(recent[$0])) },
            latencyMs: latency.map { $0 / 1_000 }, breaker: client.breaker?.state.snapshot,
            cache: client.cache.map { cache in
                ServiceMapSnapshot.Cache(
                    size: cache.settings.size, entries: cache.count, rate: Double(flow.lookups.total) / seconds,
                    hitRate: flow.lookups.hitRate, staleRate: flow.lookups.staleRate, evictions: cache.evictions,
                    newestAge: cache.newestStoredAt.map { (now - $0).inSeconds },
                    keys: keys.map { CachedKeys.groups(of: $0, in: cache, at: now) } ?? [])
            })
    }

    private func mapService(_ index: Int, ejected: Set<Int32>) -> ServiceMapSnapshot.Service {
        let service = services[index]
        let own = service.servers.map { servers[Int($0)] }
        let usage = usage(ofService: index, since: now - .seconds(ServiceMapSnapshot.seconds))
        let ages = own.filter { $0.waiting.first >= 0 }.map { now - requests[$0.waiting.first].enqueued }
        func rank(_ server: TrafficServer) -> Int { server.state == .down ? 0 : server.slowdownFactor > 1 ? 1 : 2 }
        return ServiceMapSnapshot.Service(
            name: service.settings.name, servers: own.sorted { rank($0) < rank($1) }.map(\.name),
            up: own.count(where: \.isRunning), down: own.count { $0.state == .down },
            ejected: service.servers.count(where: ejected.contains), faulty: own.count { $0.failureShare > 0 },
            slow: own.count { $0.slowdownFactor > 1 }, rate: own.reduce(0) { $0 + recentRate(of: $1) },
            busy: usage?.workers ?? 0, cpu: usage?.cpu ?? 0, isJustResized: own.contains { $0.resizedAt == now },
            queued: own.reduce(Int(service.messages.count)) { $0 + Int($1.queued) },
            oldestSeconds: ages.reduce(oldestMessageAge(of: index) ?? 0, max).inSeconds,
            workers: own.reduce(0) { $0 + Int($1.workers) }, serverCount: own.count { $0.state != .draining },
            workersPerServer: service.settings.workers, receivesMessages: receivesMessages(index),
            store: service.store >= 0 ? services[Int(service.store)].settings.name : nil)
    }
}

extension CircuitBreaker.State {
    var snapshot: TrafficSnapshot.Client.Breaker { self == .closed ? .closed : self == .open ? .open : .halfOpen }
}
