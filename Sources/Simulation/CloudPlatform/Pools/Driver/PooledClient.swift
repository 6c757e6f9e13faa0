import BSON
import PlatformCore
import ShardCluster
import SimKernel

/// A driver's client across an application's processes: its view of the servers, and a pool per process and server.
package struct PooledClient: Sendable {
    package let specification: ClientSpecification
    var servers: [ServerView] = []
    package var pools: [ConnectionPool] = []
    /// Indices into `pools`, by server and process.
    private var places: [[Int]] = []
    /// Requests that are waiting for a suitable server, oldest first.
    package var selecting: [Int] = []
    var isClosed = false
    /// The number of the next heartbeat. Scheduled heartbeats with an older number are ignored.
    var beat: UInt32 = 0
    var nextHeartbeat: Micros = 0
    var isIdleCheckDue = false
    var nextConnection: UInt32 = 1
    var sessions = ProbeSessions()
    var log = PoolLog()
    /// The options as the learner wrote them, so that a menu can offer to create the client again.
    var options = BSONDocument()

    init(_ specification: ClientSpecification, servers: [ServerView]) {
        self.specification = specification
        add(servers)
    }

    /// Existing pools keep their indices, which requests and events refer to.
    mutating func add(_ new: [ServerView]) {
        servers += new
        places += new.map { _ in [] }
        for _ in 0..<specification.instances {
            for server in servers.indices.suffix(new.count) {
                places[server].append(pools.count)
                pools.append(ConnectionPool(server: server))
            }
        }
    }

    func pool(of instance: Int, server: Int) -> Int { places[server][instance] }

    func instance(ofPool place: Int) -> Int { places[pools[place].server].count { $0 < place } }

    /// The pools of a server, one in each process.
    func pools(ofServer server: Int) -> [Int] { places[server] }

    /// The less busy of two random suitable servers; nil if none is suitable.
    ///
    /// Source: the drivers' specification of server selection.
    func select(isWrite: Bool, instance: Int, _ generator: inout Generator) -> Int? {
        let suitable = suitable(isWrite: isWrite)
        guard suitable.count > 1 else { return suitable.first }
        let first = Int(generator.below(UInt64(suitable.count)))
        var second = Int(generator.below(UInt64(suitable.count - 1)))
        if second >= first { second += 1 }
        let loads = [first, second].map { pools[pool(of: instance, server: suitable[$0])].load }
        return suitable[loads[1] < loads[0] ? second : first]
    }

    private func suitable(isWrite: Bool) -> [Int] {
        guard case .set = specification.target else { return servers.indices.filter { servers[$0].kind == .mongos } }
        let primary = servers.indices.filter { servers[$0].kind == .primary }.max {
            servers[$0].term < servers[$1].term
        }
        if isWrite { return primary.map { [$0] } ?? [] }
        // The shared staleness rule assumes a ten-second heartbeat, so adjust for this client's interval.
        let older = (specification.settings.heartbeatFrequency - .seconds(10)) / 1_000_000
        let descriptions = servers.indices.compactMap { index -> ServerDescription? in
            let view = servers[index]
            guard index == primary || view.kind == .secondary else { return nil }
            return ServerDescription(
                member: index, isPrimary: index == primary, tags: view.tags,
                lastWrite: index == primary ? view.lastWrite : view.lastWrite - older, roundTrip: view.roundTrip)
        }
        return specification.preference
            .suitableServers(descriptions, localThreshold: specification.settings.localThreshold).map(\.member)
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(specification.name)
        trace.combine(UInt64(isClosed ? 1 : 0))
        for view in servers { trace.combine(view.kind.rawValue) }
        for pool in pools { pool.hash(into: &trace) }
        trace.combine(UInt64(selecting.count))
    }
}
