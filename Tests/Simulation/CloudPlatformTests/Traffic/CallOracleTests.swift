import BSON
import Foundation
import QueryLanguage
import SimKernel
import TestSupport
import Testing

/// Compares calls, caches and message queues with theory and with SimPy.
@Suite struct CallOracleTests {
    private func figure(_ name: String, of subject: String, in world: inout World, last: String? = nil) throws -> Double
    {
        let window: BSONValue = last.map { ["last": .string($0)] } ?? .undefined
        return try #require(world.call("traffic.figures", .string(subject), window).document?[name]?.double)
    }

    /// The mean time in an M/M/c queue, by the Erlang C formula.
    private func meanTime(workers: Int, serviceTime: Double, rate: Double) -> Double {
        let load = rate * serviceTime
        let blocking = (1...workers).reduce(1.0) { load * $0 / (Double($1) + load * $0) }
        let waiting = blocking / (1 - load / Double(workers) * (1 - blocking))
        return serviceTime * (1 + waiting / (Double(workers) - load))
    }

    @Test func aChainOfMessageQueuesHasTheMeanTimeOfAJacksonNetwork() throws {
        let stations = [("a", 1, 12.0), ("b", 2, 28.0), ("c", 4, 60.0)]
        var world = World(shards: 0)
        for (name, workers, ms) in stations {
            try world.call(
                "traffic.service", .string(name), ["workers": .int64(Int64(workers)), "time": .string("\(Int(ms))ms")])
        }
        for call in ["a/b", "b/c"] { try world.call("traffic.call", .string(call), ["mode": "async"]) }
        try world.call("traffic.start", "users", ["to": "a", "rate": 50])
        world.wait(.seconds(1_500 as Int64))
        let measured = try ["users", "a/b", "b/c"].map { try figure("meanMs", of: $0, in: &world) }.reduce(0, +)
        let exact = stations.map { meanTime(workers: $0.1, serviceTime: $0.2, rate: 0.05) }.reduce(0, +)
        #expect(abs(measured / exact - 1) < 0.04, "\(measured) ms, exact \(exact) ms")
    }

    /// Dean and Barroso, "The Tail at Scale" (2013). An exponential time exceeds 4.61 times its mean in 1 % of cases.
    @Test func aFanOutTo100ServersMakes63PercentOfRequestsSlow() throws {
        var world = World(shards: 0)
        try world.call("traffic.service", "root", ["workers": 100, "time": "1ms"])
        try world.call("traffic.service", "leaf", ["servers": 50, "workers": 40, "time": "100ms"])
        try world.call("traffic.call", "root/leaf", ["fanOut": 100, "timeout": "461ms"])
        try world.call("traffic.start", "users", ["to": "root", "rate": 20])
        world.wait(.seconds(100 as Int64))
        #expect(abs(1 - (try figure("success", of: "root/leaf", in: &world)) - 0.01) < 0.001)
        #expect(abs(1 - (try figure("success", of: "users", in: &world)) - 0.63) < 0.03)
    }

    @Test func threeTiersWithThreeAttemptsEachMake27Attempts() throws {
        var world = World(shards: 0)
        for name in ["a", "b", "c"] {
            try world.call("traffic.service", .string(name), ["workers": 100, "time": "1ms"])
        }
        for call in ["a/b", "b/c"] { try world.call("traffic.call", .string(call), ["retries": 2]) }
        try world.call("traffic.kill", "c-1")
        try world.call("traffic.start", "users", ["to": "a", "rate": 10, "retries": 2])
        world.wait(.seconds(10 as Int64))
        try world.call("traffic.stop", "users")
        world.wait(.seconds(30 as Int64))
        let requests = try figure("requests", of: "users", in: &world)
        let attempts = try ["requests", "retries"].map { try figure($0, of: "b/c", in: &world) }.reduce(0, +)
        #expect(requests > 50)
        #expect(attempts == 27 * requests)
    }

    /// Che, Tung and Wang (2002): a key stays for a time in which as many distinct keys are requested as the cache holds.
    @Test(arguments: sampled([(100, 0.8)], full: [(100, 0.8), (500, 1.0), (50, 1.3)]))
    func anLRUCacheHasTheHitRateOfChesApproximation(size: Int, skew: Double) throws {
        let weights = (1...2_000).map { pow(Double($0), -skew) }
        var (low, high) = (0.0, 1e6)
        for _ in 0..<40 {
            let time = (low + high) / 2
            if weights.reduce(0, { $0 + 1 - exp(-$1 * time) }) < Double(size) { low = time } else { high = time }
        }
        let expected = weights.reduce(0) { $0 + $1 * (1 - exp(-$1 * low)) } / weights.reduce(0, +)

        var world = World(shards: 0)
        for name in ["web", "db"] { try world.call("traffic.service", .string(name), ["workers": 10, "time": "1ms"]) }
        try world.call("traffic.call", "web/db")
        try world.call("traffic.cache", "web/db", ["size": .int64(Int64(size))])
        try world.call(
            "traffic.start", "users", ["to": "web", "rate": 500, "keys": ["count": 2_000, "skew": .double(skew)]])
        world.wait(.seconds(50 as Int64))
        let measured = try figure("hitRate", of: "web/db", in: &world, last: "40s")
        #expect(abs(measured - expected) < 0.02, "\(measured), expected \(expected)")
    }

    /// The threshold is the length of a slowdown from which retries keep the service overloaded. Summing the share of
    /// runs that recover, for each length, gives its mean.
    @Test(.slow) func aRetryStormStartsAtTheSameThresholdAsInSimPy() throws {
        // The output of Tests/EndToEnd/conformance/retry_storm.py with SimPy 4.1.
        let simpySeconds = 5.9
        let (lengths, seeds) = (Int64(3)...9, 12)
        var seconds = Double(lengths.lowerBound) - 0.5
        for length in lengths {
            for seed in 1...seeds
            where try recovers(afterSlowSeconds: length, seed: UInt64(100 * length) + UInt64(seed)) {
                seconds += 1 / Double(seeds)
            }
        }
        #expect(abs(seconds / simpySeconds - 1) < 0.1, "\(seconds) s")
    }

    private func recovers(afterSlowSeconds length: Int64, seed: UInt64) throws -> Bool {
        var world = World(shards: 0, seed: seed)
        try world.call("traffic.service", "web", ["workers": 1_000, "time": "1ms"])
        try world.call("traffic.service", "db", ["workers": 2, "time": "40ms", "queue": 100_000])
        try world.call("traffic.call", "web/db", ["timeout": "4s", "retries": 2])
        try world.call("traffic.start", "users", ["to": "web", "rate": 30, "timeout": .null])
        try world.call("traffic.slow", "db-1", 10)
        world.wait(.seconds(length))
        try world.call("traffic.slow", "db-1", 1)
        world.wait(.seconds(25 as Int64))
        // A queue of 200 takes as long as the timeout.
        return try #require(world.call("traffic.servers", "db").array?.first?.document?["queue"]?.double) < 200
    }
}
