import BSON
import DatabaseModel
import ElasticModel
import PlatformCore
import SimKernel
import TrafficModel

/// Connects the subsystems to the platform's clock, queue, log and methods.
extension Platform {
    /// Schedules and publishes what a subsystem has left in its outbox, which the caller then empties.
    mutating func collect<Event>(_ outbox: Outbox<Event>, as event: (Event) -> PlatformEvent) {
        for entry in outbox.events { queue.schedule(event(entry.event), at: entry.time) }
        for notice in outbox.notices { publish(notice) }
    }

    // MARK: Databases

    static let databasesNamespace: PlatformNamespace = DatabaseRegistry.namespace.map { body in
        { platform, call, _ in try platform.withDatabases { try body(&$0, call) } }
    }

    mutating func withDatabases<Result>(_ body: (inout DatabaseRegistry) throws -> Result) rethrows -> Result {
        databases.generator = generator
        defer {
            generator = databases.generator
            collect(databases.outbox) { _ in .databaseTick }
            databases.outbox = Outbox()
        }
        return try body(&databases)
    }

    // MARK: Nodes and scalers

    static let elasticNamespaces: [PlatformNamespace] = [
        ElasticStore.nodesNamespace.map(answeredByStore), ElasticStore.rebalancerNamespace.map(answeredByStore),
        scalerNamespace.map(collectingElastic), ElasticStore.elasticNamespace.map(answeredByStore),
    ]

    private static func answeredByStore(_ body: @escaping SubsystemBody<ElasticStore>) -> PlatformBody {
        collectingElastic { try body(&$0.elastic, $1) }
    }

    private static func collectingElastic(_ body: @escaping SubsystemBody<Platform>) -> PlatformBody {
        { platform, call, _ in
            defer { platform.collectElastic() }
            return try body(&platform, call)
        }
    }

    mutating func collectElastic() {
        collect(elastic.outbox) { .elastic($0) }
        elastic.outbox.removeAll()
    }

    // MARK: Traffic

    /// Requests are handled in batches of this much time, so that a sandbox does not have to stop at each one.
    private static let trafficBatch: Micros = .milliseconds(100)

    static let trafficNamespace = TrafficWorld.namespace.map(answeredByTraffic)
    static let stressNamespace = TrafficWorld.stressNamespace.map(answeredByTraffic)

    private static func answeredByTraffic(_ body: @escaping SubsystemBody<TrafficWorld>) -> PlatformBody {
        { platform, call, _ in
            platform.traffic.resourceScalers = platform.elastic.scaling.resourceScalers
            defer { platform.collectTraffic() }
            return try body(&platform.traffic, call)
        }
    }

    /// When the platform next has to advance the traffic.
    var nextTrafficTime: Micros? {
        guard let next = traffic.nextEventTime else { return nil }
        return max(next, now) / Self.trafficBatch &* Self.trafficBatch &+ Self.trafficBatch
    }

    /// Handles all traffic up to `time`, and publishes its events.
    mutating func advanceTraffic(to time: Micros) {
        guard traffic.nextEventTime != nil else { return traffic.idle(until: time) }
        traffic.advance(to: time)
        absorbTraffic()
    }

    mutating func absorbTraffic() {
        traffic.publishNotices()
        if !traffic.outbox.isEmpty { collectTraffic() }
    }

    mutating func collectTraffic() {
        traffic.sampleStress(into: &metrics)
        collect(traffic.outbox) { .stressTick(test: $0) }
        traffic.outbox = Outbox()
    }
}
