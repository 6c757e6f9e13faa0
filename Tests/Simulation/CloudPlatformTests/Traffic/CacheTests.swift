import BSON
import QueryLanguage
import ShardCluster
import SimKernel
import Testing

@testable import CloudPlatform
@testable import TrafficModel

/// A cache on the call from `web` to `db`, which takes 100 ms.
@Suite struct CacheTests {
    private var world = World(shards: 0)

    init() throws {
        try world.addFixedService("web", time: "1ms")
        try world.addFixedService("db", time: "100ms")
        try world.call("traffic.call", "web/db")
    }

    private mutating func run(_ cache: BSONValue, keys: BSONValue, seconds: Int64) throws {
        try world.call("traffic.cache", "web/db", cache)
        try world.sendEvenly(rate: 200, for: "1h", ["keys": keys])
        world.waitAndCheck(seconds: seconds)
    }

    @Test func evictsTheLeastRecentlyUsedEntries() {
        var cache = CallCache(generator: Generator(seed: 1))
        cache.apply(CacheSettings(size: 3), at: 0)
        for key: Int32 in 1...3 { cache.store(key, at: 0) }
        _ = cache.lookUp(1, at: 0)
        cache.store(4, at: 0)
        var copy = cache
        #expect([1, 2, 3, 4].filter { copy.lookUp($0, at: 0) == .hit } == [1, 3, 4])
        cache.apply(CacheSettings(size: 2), at: 0)
        #expect([1, 2, 3, 4].filter { cache.lookUp($0, at: 0) == .hit } == [1, 4])
        #expect(cache.isConsistent)
    }

    @Test func aNewChangeIntervalAppliesToStoredEntries() {
        var cache = CallCache(generator: Generator(seed: 1))
        cache.apply(CacheSettings(size: 1), at: 0)
        cache.store(1, at: 0)
        cache.apply(CacheSettings(size: 1, changeInterval: 10), at: 1_000)
        #expect(cache.lookUp(1, at: 999) == .hit)
        #expect(cache.lookUp(1, at: 2_000) == .staleHit)
    }

    @Test func jitterSpreadsExpiry() {
        var cache = CallCache(generator: Generator(seed: 1))
        cache.apply(CacheSettings(size: 1_000, ttl: 100, jitter: 0.4), at: 0)
        for key: Int32 in 1...1_000 { cache.store(key, at: 0) }
        let hits = [59, 80, 100].map { (time: Micros) in (1...1_000).count { cache.lookUp($0, at: time) == .hit } }
        #expect(hits[0] == 1_000)
        #expect((450...550).contains(hits[1]))
        #expect(hits[2] == 0)
    }

    @Test(arguments: [0, 0.8, 1, 3]) func keysFollowZipfsLaw(skew: Double) {
        let keys = PopularKeys(count: 5, skew: skew)
        var generator = Generator(seed: 1)
        var counts = [Double](repeating: 0, count: 5)
        for _ in 0..<20_000 { counts[Int(keys.draw(&generator)) - 1] += 1 }
        let weights = (1...5).map { Arithmetic.pow(Double($0), -skew) }
        let total = weights.reduce(0, +)
        for (count, weight) in zip(counts, weights) { #expect(abs(count / 20_000 - weight / total) < 0.012) }
    }

    /// One key is requested 20 times while it is being fetched.
    @Test(arguments: [false, true]) mutating func coalescingPreventsAStampede(coalesces: Bool) throws {
        try run(["size": 1, "coalesce": .bool(coalesces)], keys: ["count": 1], seconds: 2)
        try world.call("traffic.flush", "web/db")
        world.waitAndCheck(seconds: 2)
        let issued = try world.figure("requests", of: "web/db", ["last": "2s"])
        #expect(coalesces ? issued == 1 : issued >= 20)
        #expect(abs(try world.figure("hitRate", of: "web/db", ["last": "2s"]) - 0.95) < 0.01)
        #expect(try world.figure("success", of: "users") == 1)
    }

    @Test mutating func errorsAreSharedButNotStored() throws {
        try world.call("traffic.configure", "web/db", ["timeout": "50ms"])
        try run(["size": 1, "coalesce": true], keys: ["count": 1], seconds: 2)
        #expect(try world.figure("coalesced", of: "web/db") > 300)
        #expect(try world.figure("success", of: "users") == 0)
        #expect(try world.figure("entries", of: "web/db") == 0)
    }

    /// With a TTL equal to the mean time between changes, 1/e of the hits are stale.
    @Test mutating func hitsAreStaleOnceTheValueHasChanged() throws {
        try run(["size": 20, "ttl": "2s", "changeEvery": "2s"], keys: ["count": 20, "skew": 0], seconds: 100)
        let stale = try world.figure("staleHits", of: "web/db") / world.figure("hits", of: "web/db")
        #expect(abs(stale - 0.368) < 0.04)
    }

    @Test mutating func requestsWithoutKeysAlwaysMiss() throws {
        try run(["size": 10, "coalesce": true], keys: .null, seconds: 2)
        #expect(try world.figure("misses", of: "web/db") == world.figure("requests", of: "web/db"))
        #expect(try world.figure("hitRate", of: "web/db") == 0)
    }
}
