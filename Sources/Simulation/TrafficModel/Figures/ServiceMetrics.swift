package import PlatformCore
import SimKernel

/// The metrics sampled from a service.
struct ServiceSample: Sendable {
    let up: Int
    let servers: [TrafficServer]
    let arrivals: Int64
    /// The busy fraction of its workers' time in the last interval; nil if none ran.
    let utilisation: Double?
    /// Nil if it keeps no sessions.
    let sessions: Int?

    static let meter = Meter<ServiceSample>(
        by: "service",
        [
            .gauge(
                "service_servers", .of("servers"), "Servers of a service, including those that are starting or down."
            ) {
                Double($0.servers.count)
            },
            .gauge("service_servers_up", .of("servers"), "Servers of a service whose processes run.") { Double($0.up) },
            .gauge("service_queue", .of("requests"), "Requests that wait at a service's servers.") {
                Double($0.servers.reduce(0) { $0 + Int($1.queued) })
            },
            .gauge("service_in_service", .of("requests"), "Requests that a service's workers are processing.") {
                Double($0.servers.reduce(0) { $0 + Int($1.busy) })
            },
            .gauge("service_utilisation", .ratio, "The share of the last interval in which the workers were busy.") {
                $0.utilisation
            },
            .gauge("service_sessions", .of("sessions"), "Sessions that a service keeps.") {
                $0.sessions.map { Double($0) }
            },
            .counter(
                "service_arrivals", "requests", "Requests that came to a service's servers, excluding health checks."
            ) {
                Double($0.arrivals)
            },
        ])
}

/// The metrics sampled from a running server.
struct ServerSample: Sendable {
    let queued: Int32
    let utilisation: Double?

    static let meter = Meter<ServerSample>(
        by: "server",
        [
            .gauge("server_queue", .of("requests"), "Requests that wait at a server.") { Double($0.queued) },
            .gauge("server_utilisation", .ratio, "The share of the last interval in which a server was busy.") {
                $0.utilisation
            },
        ])
}

extension LoadBalancer {
    package static let meter = Meter<LoadBalancer>(
        by: "balancer",
        [
            .gauge("balancer_servers_up", .of("servers"), "Servers that a balancer considers up, in all its routes.") {
                Double($0.pools.reduce(0) { $0 + $1.members.count { $0.isUp && !$0.isDraining } })
            },
            .gauge("balancer_connections", .of("connections"), "Requests and connections open through a balancer.") {
                Double($0.pools.reduce(0) { $0 + $1.members.reduce(0) { $0 + Int($1.connections) } })
            },
        ])
}

extension Outcome {
    /// Failed requests, with one series per cause.
    package static let meter = Meter<Int64>(
        by: "cause",
        [
            .counter("traffic_errors", "requests", "Requests of all clients by final outcome, after retries.") {
                Double($0)
            }
        ])
}

extension TrafficWorld {
    package mutating func sample(into metrics: inout MetricStore) {
        guard !services.isEmpty else { return }
        sampleClients(into: &metrics)
        sampleCalls(into: &metrics)
        sampleErrors(into: &metrics)
        let sessions = sessionsByService
        for s in services.indices { sampleService(s, sessions: sessions[s], into: &metrics) }
        for balancer in balancers where !balancer.isHidden {
            LoadBalancer.meter.sample(balancer, balancer.settings.name, at: now, into: &metrics)
        }
    }

    /// A cause's series starts with a 0 before its first failures, so that a rate includes them.
    private func sampleErrors(into metrics: inout MetricStore) {
        for outcome in Outcome.allCases where outcome != .ok {
            let count = outcomes[Int(outcome.rawValue)]
            guard count > 0 else { continue }
            if !metrics.hasSeries(Outcome.meter.metrics[0], outcome.name) {
                Outcome.meter.sample(0, outcome.name, at: max(0, now - MetricStore.interval), into: &metrics)
            }
            Outcome.meter.sample(count, outcome.name, at: now, into: &metrics)
        }
    }

    private func sampleService(_ s: Int, sessions: Int?, into metrics: inout MetricStore) {
        let service = services[s]
        let servers = service.servers.map { self.servers[Int($0)] }
        let since = max(0, now - MetricStore.interval)
        for server in servers where server.isRunning {
            let sample = ServerSample(queued: server.queued, utilisation: server.utilisation(since: since, now: now))
            ServerSample.meter.sample(sample, server.name, at: now, into: &metrics)
        }
        let sample = ServiceSample(
            up: servers.count(where: \.isRunning), servers: servers,
            arrivals: (try? arrivals(at: service.settings.name)) ?? 0,
            utilisation: combinedUtilisation(of: servers, since: since), sessions: sessions)
        ServiceSample.meter.sample(sample, service.settings.name, at: now, into: &metrics)
    }
}

extension TrafficWorld {
    /// The combined utilisation of the servers' workers since the first one-second mark at or after `time`.
    func combinedUtilisation(of servers: [TrafficServer], since time: Micros) -> Double? {
        var (work, capacity) = (0 as Micros, 0 as Micros)
        for server in servers {
            let spent = server.spent(since: time, now: now)
            work &+= spent.work
            capacity &+= spent.capacity
        }
        return capacity > 0 ? Double(work) / Double(capacity) : nil
    }

    /// How many sessions each service holds, in its servers' memory or as a store; nil for one that keeps none.
    var sessionsByService: [Int?] {
        var held: [Int?] = services.map { $0.settings.sessions == .memory ? 0 : nil }
        for service in services where service.store >= 0 { held[Int(service.store)] = 0 }
        guard held.contains(0) else { return held }
        for client in clients {
            for user in client.users where user.session != -1 {
                let sessionHolder = Int(user.session)
                if sessionHolder <= -2 {
                    let store = -2 - sessionHolder
                    if services[store].storeIncarnation == user.sessionIncarnation { held[store]? += 1 }
                } else if servers[sessionHolder].isRunning,
                    servers[sessionHolder].incarnation == user.sessionIncarnation
                {
                    held[Int(servers[sessionHolder].service)]? += 1
                }
            }
        }
        return held
    }
}
