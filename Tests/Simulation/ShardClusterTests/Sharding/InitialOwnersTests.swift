import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// Which shards get the first chunks of a new collection. The expected values are those of MongoDB 8.0.
struct InitialOwnersTests {
    @Test(arguments: [
        [1], [2, 1], [3, 1, 2], [3, 4, 2, 1], [4, 1, 5, 3, 2], [3, 4, 2, 5, 6, 1], [4, 1, 5, 7, 6, 2, 3],
        [3, 8, 2, 7, 6, 1, 5, 4], [4, 1, 5, 8, 6, 2, 9, 7, 3],
    ])
    func shuffle(_ expected: [Int]) {
        var engine = DefaultRandomEngine()
        var numbers = Array(1...expected.count)
        engine.shuffle(&numbers)
        #expect(numbers == expected)
    }

    @Test(arguments: [1, 2, 3] as [UInt64])
    func hashedChunksHaveTheSameOwnersWithEachSeed(_ seed: UInt64) throws {
        var harness = AdminHarness(shards: 4, seed: seed)
        harness.run(["shardCollection": "test.items", "key": ["key": "hashed"]])
        let owners = try harness.cluster.chunkFacts(Namespace("test", "items")).map(\.shard)
        #expect(owners == ["shard-03", "shard-04", "shard-02", "shard-01"])
    }

    /// Gaps between zones go to all shards in that order, zones to their own shards in the order in which those joined.
    @Test func zones() throws {
        var harness = AdminHarness(shards: 4)
        for (shard, zone) in [("01", "A"), ("02", "A"), ("04", "A"), ("03", "B"), ("04", "B")] {
            harness.run(["addShardToZone": .string("shard-" + shard), "zone": .string(zone)])
        }
        for number in 0..<5 as Range<Int64> {
            harness.run([
                "updateZoneKeyRange": "test.items", "min": ["key": .int64(number * 10)],
                "max": ["key": .int64(number * 10 + 5)], "zone": number % 2 == 0 ? "A" : "B",
            ])
        }
        harness.run(["shardCollection": "test.items", "key": ["key": 1]])
        #expect(
            try harness.bounds() == [
                "min-0 shard-03", "0-5 shard-01", "5-10 shard-04", "10-15 shard-03", "15-20 shard-02", "20-25 shard-02",
                "25-30 shard-01", "30-35 shard-04", "35-40 shard-03", "40-45 shard-04", "45-max shard-04",
            ])
    }
}
