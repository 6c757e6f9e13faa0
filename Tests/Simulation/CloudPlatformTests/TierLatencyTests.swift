import BSON
import CloudPlatform
import SimKernel
import Testing

/// How a tier's memory and a disk's IOPS affect latency as the data grows.
@Suite struct TierLatencyTests {
    /// The median batch latency in seconds, at nine reads per insert, on `thousands` thousand documents of 1 KB.
    private func median(_ tier: String, thousands: Int32, hasFilesystemCache: Bool = false) throws -> Double {
        var models = ModelOptions()
        models.hasFilesystemCache = hasFilesystemCache
        var world = World(shards: 1, tier: tier, models: models)
        try world.call(
            "load.start",
            [
                "namespace": "scale_test.events", "batch": 10_000, "documentBytes": 1_024,
                "batches": .int32(thousands / 10), "thinkTime": "100ms",
            ])
        world.wait(.minutes(60))
        try world.call(
            "load.start",
            [
                "namespace": "scale_test.events", "batch": 10_000, "documentBytes": 1_024, "reads": 0.9,
                "thinkTime": "1s",
            ])
        world.wait(.minutes(10))
        return try #require(try world.seconds("p50", ["last": "9m"]))
    }

    /// M20 and M30 both have two CPUs, so they differ only when the data does not fit in memory.
    @Test func memoryMattersOnceTheDataOutgrowIt() throws {
        let small = (try median("M20", thousands: 500), try median("M30", thousands: 500))
        #expect(abs(small.0 / small.1 - 1) < 0.1)
        let large = (try median("M20", thousands: 1_500), try median("M30", thousands: 1_500))
        #expect(large.0 > 1.5 * large.1, "1.5 GB fit into 2 GB of cache and not into 1 GB")
        #expect(large.1 < 1.3 * small.1)
    }

    @Test func theFilesystemCacheServesWhatFitsInMemory() throws {
        let seconds = try ["M10", "M20", "M30"].map { try median($0, thousands: 2_400, hasFilesystemCache: true) }
        #expect(seconds[0] > 1.5 * seconds[1])
        #expect(seconds[1] == seconds[2])
        var world = World()
        #expect(try world.call("cluster.tiers").array?[1].document?["totalCacheGB"] == 3.2)
    }

    /// The further the data exceeds the cache, the higher the latency.
    @Test func missesGrowWithTheData() throws {
        let seconds = try [1_200, 1_800, 2_400].map { try median("M20", thousands: $0) }
        #expect(seconds[0] < seconds[1] && seconds[1] < seconds[2])
    }
}
