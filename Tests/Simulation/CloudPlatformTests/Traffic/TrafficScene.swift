import ShardCluster
import SimKernel
import Testing

@testable import CloudPlatform
@testable import TrafficModel

/// A test setup: a service behind a balancer, with an open-loop load.
enum TrafficScene {
    /// - Parameter meanMicros: The mean exponential service time, long enough that rounding is negligible.
    static func world(
        servers: Int, workers: Int = 1, meanMicros: Micros = 100_000, seed: UInt64 = 1,
        service change: (inout ServiceSettings) -> Void = { _ in },
        balancer: (inout BalancerSettings) -> Void = { _ in }
    ) throws -> TrafficWorld {
        var world = TrafficWorld(generator: Generator(seed: seed))
        var service = ServiceSettings(
            name: "web", servers: servers, workers: workers, time: ServiceTime(mean: meanMicros))
        service.queueLimit = 100_000
        change(&service)
        try world.addService(service)
        var settings = BalancerSettings(name: "lb", services: ["web"])
        balancer(&settings)
        try world.addBalancer(settings)
        return world
    }

    static func clients(
        rate: Double, to target: String = "lb", _ change: (inout ClientSettings) -> Void = { _ in }
    ) -> ClientSettings {
        var settings = ClientSettings(name: "users", target: target, load: .open(RateSchedule(rate: rate)))
        settings.timeout = nil
        change(&settings)
        return settings
    }
}

/// A mean of independent runs and its standard error.
struct Replications {
    private var values: [Double] = []

    mutating func add(_ value: Double) { values.append(value) }

    var mean: Double { values.reduce(0, +) / Double(values.count) }

    var standardError: Double {
        let squares = values.reduce(0) { $0 + ($1 - mean) * ($1 - mean) }
        return (squares / Double(values.count - 1) / Double(values.count)).squareRoot()
    }

    /// Whether `expected` is within three standard errors, with a relative tolerance of `slack` for rounding.
    func agrees(with expected: Double, slack: Double = 0) -> Bool {
        abs(mean - expected) <= 3 * standardError + slack * expected
    }
}

/// What one server has done since it joined, excluding health checks.
struct ServerReading {
    let name: String
    let state: String
    let arrivals: Int64
    let done: Int64
    /// Available worker-microseconds.
    let capacity: Micros
}

extension TrafficWorld {
    /// The servers of a service, including those that are starting or down.
    func readings(of service: String) throws -> [ServerReading] {
        services[try place(ofService: service)].servers.map { index in
            let server = servers[Int(index)]
            return ServerReading(
                name: server.name, state: server.state.rawValue.uppercased(), arrivals: server.arrivals - server.checks,
                done: server.done - server.checksDone, capacity: server.integrals(now).capacity)
        }
    }

    mutating func drain(_ server: String, grace: Micros = 0) throws {
        drain(server: try place(ofServer: server), grace: grace)
    }
}
