import BSON
import QueryLanguage
import ShardCluster
import SimKernel
import TestSupport
import Testing

@testable import CloudPlatform
@testable import TrafficModel

@Suite struct ReconfigurationTests {
    private var world = World(shards: 0)
    private var client: TrafficClient { world.platform.traffic.clients[0] }
    private var server: TrafficServer { world.platform.traffic.servers[0] }

    /// Two requests are in service for a second, and eight wait.
    init() throws {
        try world.call("traffic.service", "web", ["workers": 2, "time": "1s", "distribution": "fixed"])
        try world.call("traffic.service", "vault", ["workers": 10, "time": "1ms"])
        try world.call("traffic.balancer", "lb", ["to": "web"])
        try world.call("traffic.start", "app", ["to": "lb", "users": 10, "thinkTime": 0])
        world.wait(.milliseconds(100))
    }

    private mutating func configure(_ name: BSONValue, _ options: BSONValue, waitMs: Int64 = 0) throws {
        try world.call("traffic.configure", name, options)
        world.wait(waitMs * 1_000)
        #expect(world.platform.traffic.violations == [])
    }

    @Test mutating func newWorkersStartAtOnceAndSurplusOnesFinish() throws {
        try configure("web", ["workers": 6])
        #expect(server.busy == 6)
        try configure("web", ["workers": 1], waitMs: 1_500)
        #expect(server.workers == 1)
        #expect(client.answered == 6)
    }

    @Test mutating func aShorterQueueRejectsOnlyNewRequests() throws {
        try configure("web", ["queue": 1, "servers": 2])
        #expect(server.queued == 8)
        #expect(world.platform.traffic.services[0].servers.count == 2)
        world.wait(.milliseconds(1_000))
        #expect(client.log.total(.overloaded) > 0)
    }

    @Test mutating func aTimeoutAppliesToRequestsInFlight() throws {
        try configure("app", ["timeout": "200ms"])
        try configure("app", ["timeout": .null], waitMs: 200)
        #expect(client.failed == 0)
        try configure("app", ["timeout": "500ms"], waitMs: 201)
        #expect(client.failed == 10)
        try configure("app", ["retries": 5], waitMs: 700)
        #expect(client.failed == 10)
    }

    @Test mutating func eachUserHasOneRequestAfterTheLoadChanges() throws {
        try configure("web", ["workers": 100])
        try configure("app", ["users": 2])
        try configure("app", ["users": 20], waitMs: 3_000)
        #expect(client.inFlight == 20)
        try configure("app", ["rate": 50, "arrivals": "even", "population": 2], waitMs: 3_010)
        #expect(client.inFlight == 50)
        try configure("app", ["users": 3, "thinkTime": 0], waitMs: 3_000)
        #expect(client.inFlight == 3)
    }

    @Test mutating func aDurationCanBeExtended() throws {
        try configure("app", ["duration": "1s"])
        try configure("app", ["duration": "3s"], waitMs: 2_000)
        #expect(client.isRunning)
        try configure("app", ["users": 3], waitMs: 1_000)
        world.refuses("traffic.configure", ["app", ["users": 1]], 20, "Clients app have stopped.")
    }

    @Test mutating func movingSessionsLogsEachUserOutOnce() throws {
        try configure("web", ["sessions": "memory", "time": "50ms"], waitMs: 2_000)
        #expect(server.memory.sessions == 10)
        try configure("web", ["sessions": ["store": "vault"]], waitMs: 2_000)
        #expect(client.log.total(.sessionLost) == 10)
        #expect(world.platform.traffic.services[1].storedSessions == 10)
        world.refuses("traffic.configure", ["vault", ["sessions": "memory"]], 2, "vault is in use as a session store")
    }

    @Test mutating func omittedOptionsStay() throws {
        for (name, options) in Self.changes {
            _ = world.error("traffic.configure", name, options)
            let before: TrafficWorld = world.platform.traffic
            try configure(name, [:])
            #expect(client.settings == before.clients[0].settings)
            #expect(world.platform.traffic.services[0].settings == before.services[0].settings)
        }
    }

    @Test mutating func optionsDecideBetweenEqualNames() throws {
        try world.call("traffic.start", "web", ["to": "web", "rate": 1])
        try configure("web", ["retries": 1])
        try configure("web", ["queue": 7])
        #expect(world.platform.traffic.clients[1].settings.retries?.attempts == 2)
        #expect(server.queueLimit == 7)
    }

    @Test mutating func aRefusedChangeChangesNothing() throws {
        try world.call("traffic.drain", "web-1")
        let before: TrafficWorld = world.platform.traffic
        let calls: [(BSONValue, BSONValue, String)] = [
            ("web", ["workers": 9, "servers": 64], "web may have from 1 to 64"),
            ("web", ["queue": 1, "sessions": ["store": "web"]], "web cannot be its own"),
            ("web", ["retries": 1], "traffic.configure has no option"),
            ("app", ["users": 1, "to": "nowhere"], "There is no balancer or service"),
            ("app", ["to": "web", "duration": "1ms"], "duration counts from the start"),
            ("app", ["users": 1, "rate": 1], "traffic.configure needs either"),
            ("nobody", [:], "There is no balancer, service or group of clients"),
        ]
        for (name, options, message) in calls { world.refuses("traffic.configure", [name, options], 2, message) }
        #expect(client.settings == before.clients[0].settings)
        #expect(world.platform.traffic.services[0].settings == before.services[0].settings)
    }

    @Test mutating func stoppedClientsRestartBeforeTheirRequestsEnd() throws {
        try world.call("traffic.stop", "app")
        try world.call("traffic.start", "app", ["to": "lb", "rate": 0])
        world.wait(.milliseconds(6_000))
        #expect(server.done == 10)
        #expect(client.answered == 0)
    }

    private static let changes: [(BSONValue, BSONValue)] = [
        ("web", ["workers": 1]), ("web", ["workers": 8]), ("web", ["servers": 3]), ("web", ["servers": 1]),
        ("web", ["queue": 3, "queueTimeout": "50ms"]), ("web", ["queue": 100, "queueTimeout": .null]),
        ("web", ["sessions": "memory"]), ("web", ["sessions": ["store": "vault"]]), ("web", ["sessions": .null]),
        ("web", ["endpoints": ["/a": "90ms"]]), ("web", ["endpoints": .null, "time": "40ms"]),
        ("web", ["limits": ["cpu": 2]]), ("web", ["limits": [:]]), ("web", ["region": "eu-west-1"]),
        ("vault", ["workers": 1, "time": "30ms"]), ("vault", ["workers": 4, "durable": true]),
        ("vault", ["sessions": "memory"]), ("vault", ["sessions": .null]),
        ("lb", ["layer": 4]), ("lb", ["layer": 7, "check": ["interval": "200ms"]]),
        ("app", ["users": 2, "thinkTime": "20ms"]), ("app", ["users": 20, "pacing": "200ms", "ramp": "1s"]),
        ("app", ["rate": 80, "population": 5, "arrivals": "even"]), ("app", ["rate": 40, "population": .null]),
        ("app", ["timeout": "30ms"]), ("app", ["timeout": "2s"]), ("app", ["timeout": .null]),
        ("app", ["retries": 3, "breaker": ["open": "100ms"]]), ("app", ["retries": .null, "breaker": false]),
        ("app", ["to": "web", "region": "us-east-1"]), ("app", ["to": "lb"]), ("app", ["to": "vault"]),
        ("app", ["endpoints": ["/": 1, "/a": 2], "headers": ["x": "y"]]), ("app", ["endpoints": .null]),
    ]

    @Test(arguments: 1...sampled(2, full: 12)) mutating func randomChangesLoseNoRequest(seed: Int) throws {
        var generator = Generator(seed: UInt64(seed))
        var accepted: Int = 0
        try configure("web", ["time": "40ms", "startup": "200ms"])
        for _ in 0..<300 {
            let (name, options) = Self.changes[Int(generator.below(UInt64(Self.changes.count)))]
            if world.error("traffic.configure", name, options) == nil { accepted += 1 }
            switch generator.below(30) {
            case 0: _ = world.error("traffic.restart", "web-1")
            case 1:
                try world.call("traffic.stop", "app")
                try world.call("traffic.start", "app", ["to": "lb", "users": 8, "thinkTime": "30ms", "retries": 2])
            default: break
            }
            try #require(world.platform.traffic.violations == [], "\(name) \(options)")
            world.wait(Micros(generator.below(200_000)))
            try #require(world.platform.traffic.violations == [], "\(name) \(options)")
        }
        #expect(accepted > 250)
        try configure("lb", ["check": .null])
        try world.call("traffic.stop", "app")
        world.wait(.minutes(2))
        #expect(world.platform.traffic.requests.used == 0)
    }
}
