import PlatformCore
import SimKernel

/// A balancer: its settings, and a pool of servers for each of its routes.
package struct LoadBalancer: Sendable {
    static let limit = 32

    package internal(set) var settings: BalancerSettings
    /// In the order of the routes.
    package var pools: [ServerPool]
    /// Whether it is an implicit balancer for clients that call a service directly. Those are not listed.
    package let isHidden: Bool
    /// The route index for each combination of header set and path; -1 if no route matches.
    private var table: [Int16] = []
    private var pathCount = 0
    /// Whether the balancer's own process is down, so that it refuses connections.
    package internal(set) var isDown = false
    /// Incremented on reconfiguration, so that checks scheduled earlier are ignored.
    var epoch: Int32 = 0
    /// Copies of the settings that each choice needs, for fast access.
    var algorithm: BalancingAlgorithm
    var slack: Double?
    var generator: Generator

    init(_ settings: BalancerSettings, isHidden: Bool, generator: Generator) {
        self.settings = settings
        self.isHidden = isHidden
        self.generator = generator
        algorithm = settings.algorithm
        slack = settings.slack
        pools = []
        makePools()
    }

    /// Replaces the pools with empty ones, one per route.
    mutating func makePools() {
        pools = []
        for _ in settings.routes { pools.append(ServerPool(generator: generator.split())) }
    }

    @inline(__always)
    func route(path: Int16, headers: Int16) -> Int16 {
        pools.count == 1 && table.isEmpty ? 0 : table[Int(headers) &* pathCount &+ Int(path)]
    }

    /// Chooses a server for a request without a user, and counts it as open; nil if no server is eligible.
    ///
    /// - Parameter key: What a hashing algorithm hashes; nil for a random address.
    @inline(__always)
    mutating func connectNewUser(pool: Int, key: UInt64?) -> Int32? {
        let key = key ?? generator.next()
        guard let server = pools[pool].choose(algorithm, slack: slack, key: key) else { return nil }
        pools[pool].connect(server)
        return server
    }

    /// Rebuilds the routing table after paths, headers or routes have changed.
    mutating func resolve(paths: [String], headers: [[BalancerSettings.Header]]) {
        pathCount = paths.count
        table = headers.flatMap { set in
            paths.map { path in
                let place = settings.routes.firstIndex { route in
                    PathPrefix.fits(route.path, path) && (route.header.map { set.contains($0) } ?? true)
                }
                return Int16(place ?? -1)
            }
        }
    }

    /// The weight of a server: its own, or its service's.
    func weight(server: String, service: String) -> Int32 {
        let weight =
            settings.weights.first { $0.name == server } ?? settings.weights.first { $0.name == service }
        return Int32(weight?.weight ?? 1)
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(settings.name)
        trace.combine(settings.algorithm.rawValue)
        trace.combine(Int64(epoch) << 1 | (isDown ? 1 : 0))
        for pool in pools { pool.hash(into: &trace) }
    }
}
