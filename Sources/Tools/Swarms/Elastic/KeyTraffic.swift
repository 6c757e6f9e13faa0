import BSON
import CloudPlatform
package import QueryLanguage
package import ShardCluster
package import SimKernel

/// Sends single keys to the shards that own them; each is an event and waits in its shard's queue.
///
/// This is the test scenario of CockroachDB's allocator simulator: 32 nodes, 32,000 replicas, 16,000 keys/s, five
/// simulated minutes. A key is looked up in the router's table and queues at its shard, and its response is another
/// event. The cluster's own events (balancer, migrations, merges) run at the same time.
package struct KeyTraffic: Sendable {
    enum Event: Sendable {
        case key
        case answer(shard: Int32)
    }

    package private(set) var cluster: Cluster
    private let namespace: Namespace
    private let keysPerSecond: Double = 16_000
    /// Mean of a key's exponential service time.
    private let serviceMicros: Double = 1_000
    private var generator: Generator
    private var events = EventQueue<Event>()
    private var queues: [ServerQueue] = []
    package private(set) var trace = TraceHash()
    package private(set) var now: Micros
    package private(set) var answers: Int64 = 0
    /// Time that answered keys spent waiting and being served.
    package private(set) var responses = LatencyHistogram()

    /// - Parameter cluster: With a collection of this name that is sharded on one field.
    package init(_ cluster: Cluster, _ namespace: Namespace, seed: UInt64) {
        self.cluster = cluster
        self.namespace = namespace
        generator = Generator(seed: seed)
        now = cluster.now
        events.schedule(.key, at: now)
    }

    /// Keys received, by shard in the order of joining.
    package var keys: [Int64] { queues.map(\.arrivals) }

    /// Advances virtual time.
    ///
    /// - Throws: NamespaceNotFound (26) where there is no such collection.
    package mutating func run(_ span: Micros) throws(CommandError) {
        let end = now &+ span
        while let next = events.nextTime, next <= end, let (time, event) = events.pop() {
            now = time
            trace.combine(time)
            switch event {
            case .key: try arrive()
            case .answer(let shard):
                answers &+= 1
                trace.combine(UInt64(UInt32(bitPattern: shard)))
            }
        }
        now = end
        cluster.advance(to: end)
    }

    private mutating func arrive() throws(CommandError) {
        events.schedule(.key, at: now &+ span(mean: 1_000_000 / keysPerSecond))
        cluster.advance(to: now)
        let key = KeyString([.int64(Int64(bitPattern: generator.next()))], directions: [])
        let shard = try cluster.shardOwning(namespace, key: key).slot
        while queues.count <= shard { queues.append(ServerQueue()) }
        let end = queues[shard].accept(at: now, service: span(mean: serviceMicros))
        responses.record(end &- now)
        events.schedule(.answer(shard: Int32(truncatingIfNeeded: shard)), at: end)
    }

    private mutating func span(mean: Double) -> Micros {
        max(1, Micros(generator.exponential(mean: mean).rounded()))
    }
}
