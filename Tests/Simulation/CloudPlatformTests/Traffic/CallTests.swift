import BSON
import QueryLanguage
import ShardCluster
import SimKernel
import Testing

@testable import CloudPlatform
@testable import TrafficModel

/// Calls between services. `web` works for 10 ms, `a` for 100 ms and `b` for 200 ms.
@Suite struct CallTests {
    private var world = World(shards: 0)

    init() throws {
        for (name, time) in [("web", "10ms"), ("a", "100ms"), ("b", "200ms")] {
            try world.addFixedService(name, time: time)
        }
    }

    private mutating func sendRequests() throws {
        try world.sendEvenly(rate: 10, for: "5s")
        world.waitAndCheck(seconds: 20)
    }

    @Test(arguments: [("sequential", 310.0), ("parallel", 210), ("async", 110)])
    mutating func theModeDecidesHowLongARequestTakes(mode: String, milliseconds: Double) throws {
        try world.call("traffic.call", "web/a")
        try world.call("traffic.call", "web/b", ["mode": .string(mode)])
        try sendRequests()
        #expect(try world.figure("meanMs", of: "users") == milliseconds)
        #expect(try world.figure("answered", of: "web/b") == world.figure("requests", of: "users"))
        #expect(try world.call("traffic.clients").array?.count == 1)
        #expect(Double(world.platform.requestCounts.answered) == (try world.figure("answered", of: "users")))
    }

    @Test mutating func aWaitingWorkerIsBusyButUsesNoCPU() throws {
        try world.call("traffic.call", "web/b")
        try world.sendEvenly(rate: 100, for: "1m")
        world.waitAndCheck(seconds: 30)
        #expect(abs(try world.metric("service_utilisation{service=\"web\"}") - 0.21) < 0.001)
        #expect(abs(try world.metric("service_cpu{service=\"web\"}") - 0.01) < 0.001)
        #expect(try world.metric("call_success{call=\"web/b\"}") == 1)
        #expect(try world.call("metrics.last", "traffic_success{clients=\"web/b\"}") == .null)
    }

    @Test(arguments: [false, true])
    mutating func aFailedCallEndsTheRequestUnlessItIsOptional(isOptional: Bool) throws {
        try world.call("traffic.call", "web/a", ["timeout": "50ms", "optional": .bool(isOptional)])
        try world.call("traffic.call", "web/b")
        try sendRequests()
        #expect(try world.figure("success", of: "users") == (isOptional ? 1 : 0))
        #expect(try world.call("traffic.errors", "users").document?.keys == (isOptional ? [] : ["dependencyFailed"]))
        #expect((try world.figure("requests", of: "web/b") > 0) == isOptional)
    }

    @Test mutating func retriesBudgetAndBreakerChangeWhileItRuns() throws {
        try world.call("traffic.call", "web/a", ["retries": ["attempts": 3, "backoff": "1ms"]])
        try world.call("traffic.fail", "a-1", 1)
        try world.sendEvenly(rate: 100, for: "1m")
        let changes: [(options: BSONValue, perSecond: Double)] = [
            ([:], 300), (["retries": ["backoff": "1ms", "budget": 0.1]], 110), (["breaker": true], 0),
        ]
        for change in changes {
            try world.call("traffic.configure", "web/a", change.options)
            world.waitAndCheck(seconds: 10)
            let attempts = try world.figure("attempts", of: "web/a", ["last": "5s"])
            #expect(abs(attempts / 5 - change.perSecond) < 2)
        }
    }

    @Test mutating func aServerStillCallsForAClientThatHasGivenUp() throws {
        try world.call("traffic.call", "web/a")
        try world.sendEvenly(rate: 10, for: "5s", ["timeout": "5ms"])
        world.waitAndCheck(seconds: 10)
        #expect(try world.figure("answered", of: "web/a") == world.figure("failed", of: "users"))
    }

    @Test mutating func healthChecksMakeNoCalls() throws {
        try world.call("traffic.call", "web/a")
        try world.call("traffic.balancer", "lb", ["to": "web", "check": ["interval": "1s"]])
        world.waitAndCheck(seconds: 10)
        #expect(try world.figure("requests", of: "web/a") == 0)
    }

    @Test mutating func aKilledCallerDoesNotRetry() throws {
        try world.call("traffic.call", "web/b", ["timeout": "150ms", "retries": 5])
        try world.call("traffic.start", "users", ["to": "web", "users": 3, "thinkTime": "1h", "think": "fixed"])
        world.wait(.milliseconds(50))
        try world.call("traffic.kill", "web-1")
        world.waitAndCheck(seconds: 10)
        #expect(try world.figure("attempts", of: "web/b") == 3)
        #expect(world.platform.traffic.unfinishedRequests == 0)
    }

    @Test mutating func aStormEndsWithTheWorkOfAnInputAndCanBeStopped() throws {
        let retries: BSONValue = ["attempts": 21, "backoff": "1ms", "factor": 1]
        try world.call("traffic.call", "web/a", ["fanOut": 9, "retries": retries])
        try world.call("traffic.call", "a/b", ["fanOut": 100, "retries": retries])
        try world.call("traffic.kill", "b-1")
        try world.sendEvenly(rate: 10, for: "1h")
        let meter = WorkMeter(limit: 1_000)
        meter.measure { world.platform.traffic.advance(to: .hours(1)) }
        #expect(meter.isExhausted)
        #expect(world.platform.traffic.sent < 200_000)
        try world.call("traffic.stop", "users")
        for name in ["web/a", "a/b"] as [BSONValue] { try world.call("traffic.configure", name, ["retries": 0]) }
        world.waitAndCheck(seconds: 10)
        #expect(world.platform.traffic.unfinishedRequests == 0)
    }

    // MARK: Messages

    @Test mutating func newServersWorkOffABacklog() throws {
        try world.call("traffic.configure", "a", ["workers": 1, "startup": "1s"])
        try world.call("traffic.call", "web/a", ["mode": "async"])
        try world.sendEvenly(rate: 100, for: "5s")
        world.waitAndCheck(seconds: 20)
        #expect(abs(try world.figure("queued", of: "web/a") - 300) < 3)
        #expect(abs(try world.metric("queue_oldest{service=\"a\"}") - 18) < 0.1)
        try world.call("traffic.scale", "a", 10)
        world.waitAndCheck(seconds: 5)
        #expect(try world.figure("answered", of: "web/a") == world.figure("answered", of: "users"))
    }

    @Test mutating func messagesOutliveTheirServer() throws {
        try world.call("traffic.call", "web/b", ["mode": "async"])
        try world.sendEvenly(rate: 100, for: "5s")
        world.waitAndCheck(seconds: 1)
        try world.call("traffic.kill", "b-1", "1s")
        world.waitAndCheck(seconds: 60)
        #expect(abs(try world.figure("redelivered", of: "web/b") - 20) <= 1)
        #expect(try world.figure("answered", of: "web/b") == world.figure("requests", of: "users"))
    }

    @Test(arguments: [["queue": 5], ["queueTimeout": "1s"]] as [BSONValue])
    mutating func theCallerDoesNotNoticeDroppedMessages(limit: BSONValue) throws {
        try world.call("traffic.configure", "b", ["workers": 1])
        try world.call("traffic.configure", "b", limit)
        try world.call("traffic.call", "web/b", ["mode": "async"])
        try sendRequests()
        #expect(try world.call("traffic.errors", "web/b").document?.keys == ["overloaded"])
        #expect(try world.figure("success", of: "users") == 1)
    }

    @Test mutating func aQueuedMessageHasNoTimeout() throws {
        try world.call("traffic.configure", "b", ["workers": 1])
        try world.call("traffic.call", "web/b", ["mode": "async", "timeout": "1s"])
        try sendRequests()
        let lost = try world.figure("requests", of: "users") - world.figure("answered", of: "web/b")
        #expect(lost == 0)
    }

    @Test mutating func aFailingConsumerCausesRetriesButOpensNoBreaker() throws {
        try world.call("traffic.call", "web/b", ["mode": "async", "breaker": true, "retries": 2])
        try world.call("traffic.fail", "b-1", 1)
        try sendRequests()
        #expect(try world.call("traffic.errors", "web/b").document?.keys == ["serverError"])
        #expect(try world.figure("attempts", of: "web/b") == 3 * world.figure("requests", of: "users"))
    }

    @Test mutating func aFullQueueOpensTheBreaker() throws {
        try world.call("traffic.configure", "b", ["workers": 1, "queue": 1, "time": "2s"])
        try world.call("traffic.call", "web/b", ["mode": "async", "breaker": true])
        try sendRequests()
        #expect(try world.call("traffic.errors", "web/b").document?["breakerOpen"] != nil)
    }

    // MARK: Hashing

    @Test(arguments: [("ipHash", 40, 1), ("consistentHash", 1, 1), ("consistentHash", 40, 3)])
    mutating func callsAreHashedByCallerOrUser(algorithm: String, users: Int, used: Int) throws {
        try world.call("traffic.service", "db", ["servers": 3, "time": "1ms"])
        try world.call("traffic.balancer", "lb", ["to": "db", "algorithm": .string(algorithm)])
        try world.call("traffic.call", "web/a")
        try world.call("traffic.call", "a/lb")
        try world.call("traffic.start", "users", ["to": "web", "rate": 20, "population": .int64(Int64(users))])
        world.waitAndCheck(seconds: 5)
        #expect(world.platform.traffic.servers.suffix(3).count { $0.arrivals > 0 } == used)
    }

    // MARK: Bad input

    @Test(
        arguments: [
            ("traffic.call", ["web"], 2, "traffic.call needs a name of the form caller/target"),
            ("traffic.call", ["web/"], 2, "traffic.call needs a name of the form caller/target"),
            ("traffic.call", ["shop/a"], 2, "There is no service \"shop\"."),
            ("traffic.call", ["web/c"], 2, "There is no balancer or service \"c\"."),
            ("traffic.call", ["web/a"], 20, "The name web/a is already in use."),
            ("traffic.call", ["b/b"], 2, "Calls must not form a cycle: b -> b."),
            ("traffic.call", ["b/web", ["mode": "async"]], 2, "Calls must not form a cycle: web -> a -> b -> web."),
            ("traffic.configure", ["lb", ["backup": "web"]], 2, "Calls must not form a cycle: web -> a -> web."),
            ("traffic.configure", ["a/lb", ["to": "a"]], 2, "Calls must not form a cycle: a -> a."),
            ("traffic.configure", ["b", ["sessions": ["store": "a"]]], 2, "Calls must not form a cycle: a -> b -> a."),
            ("traffic.call", ["web/b", ["fanOut": 101]], 2, "traffic.call: fanOut must be from 0 to 100"),
            (
                "traffic.configure", ["a/lb", ["fanOut": 100]], 2,
                "One request to web would cause 1010 calls, and the limit is 1000. The largest part comes from web/a (fanOut 10) -> a/lb (fanOut 100)."
            ),
            (
                "traffic.configure", ["a/lb", ["mode": "async"]], 2,
                "a/lb: an async call goes to the queue of a service"
            ),
            ("traffic.configure", ["a/lb", ["rate": 5]], 2, "traffic.configure has no option \"rate\"."),
            (
                "traffic.configure", ["a/lb", ["queue": 5]], 2,
                "queue is an option of a service, not of a call. Use traffic.configure(\"b\", { queue: ... })."
            ),
            ("traffic.stop", ["web/a"], 20, "web/a is a call"),
            ("traffic.rate", ["web/a", 5], 20, "web/a is a call"),
            ("traffic.start", ["web/a", ["to": "a", "rate": 5]], 20, "web/a is a call"),
            ("traffic.cache", ["web/b", ["size": 5]], 2, "There is no call \"web/b\". Available: web/a, a/lb"),
            ("traffic.cache", ["a/lb", ["ttl": "1s"]], 2, "traffic.cache needs size"),
            ("traffic.cache", ["a/lb", ["size": 100_001]], 2, "traffic.cache: size must be from 0 to 100000"),
            (
                "traffic.cache", ["web/a", ["size": 5]], 2,
                "web/a: a call with a cache cannot be async or have a fanOut"
            ),
            ("traffic.flush", ["web/a"], 20, "web/a has no cache."),
            ("traffic.fail", ["a-1", 50], 2, "traffic.fail needs a share from 0 to 1"),
            (
                "traffic.configure", ["lb", ["layer": 4, "eject": true]], 2,
                "traffic.configure: layer 4 cannot see errors."
            ),
            (
                "traffic.start", ["c", ["to": "a", "rate": 1, "keys": ["skew": 1]]], 2, "traffic.start keys needs count"
            ),
        ] as [(String, [BSONValue], Int32, String)])
    mutating func refusesBadInput(method: String, arguments: [BSONValue], code: Int32, message: String) throws {
        try world.call("traffic.balancer", "lb", ["to": "b"])
        try world.call("traffic.call", "web/a", ["fanOut": 10])
        try world.call("traffic.call", "a/lb")
        world.refuses(method, arguments, code, message)
    }

    @Test mutating func refusesTooDeepAndTooManyCalls() throws {
        for number in 1...9 { try world.addFixedService("s\(number)", time: "1ms") }
        for number in 1...7 { try world.call("traffic.call", .string("s\(number)/s\(number + 1)")) }
        world.refuses("traffic.call", ["s8/s9"], 2, "A chain of calls can have at most 8 services: s1 -> s2 -> s3")
        for number in 1...8 { try world.call("traffic.call", .string("web/c\(number)"), ["to": "a"]) }
        world.refuses("traffic.call", ["web/b"], 2, "web/b: a service can have at most 8 calls")
        try world.call("traffic.cache", "web/c1", ["size": 60_000])
        world.refuses("traffic.cache", ["web/c2", ["size": 40_001]], 2, "All caches together can have at most 100000")
    }
}

extension World {
    /// Adds one server with 100 workers, on which every request takes the same time.
    mutating func addFixedService(_ name: String, time: String) throws {
        try call("traffic.service", .string(name), ["workers": 100, "time": .string(time), "distribution": "fixed"])
    }

    /// Starts the clients `users`, who send to `web`.
    mutating func sendEvenly(rate: Double, for duration: String, _ more: BSONDocument = [:]) throws {
        var options: BSONDocument = [
            "to": "web", "rate": .double(rate), "arrivals": "even", "duration": .string(duration),
        ]
        for (key, value) in more { options[key] = value }
        try call("traffic.start", "users", .document(options))
    }

    mutating func waitAndCheck(seconds: Int64) {
        wait(.seconds(seconds))
        #expect(platform.traffic.violations == [])
    }

    mutating func figure(_ field: String, of name: BSONValue, _ window: BSONValue = .undefined) throws -> Double {
        let figures = try call("traffic.figures", name, window)
        return try #require(figures.document?[field]?.double)
    }

    fileprivate mutating func metric(_ series: BSONValue) throws -> Double {
        let value = try call("metrics.last", series)
        return try #require(value.double)
    }
}
