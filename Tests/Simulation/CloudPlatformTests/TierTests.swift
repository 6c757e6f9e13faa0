import CloudPlatform
import ShardCluster
import Testing

@Suite struct TierTests {
    /// Atlas' published vCPUs and memory.
    @Test(arguments: [
        ("M10", 2, 2), ("M20", 2, 4), ("M30", 2, 8), ("M40", 4, 16), ("M50", 8, 32), ("M60", 16, 64),
    ])
    func hasAtlasFigures(name: String, vCPUs: Int, memoryGB: Int) throws {
        let tier = try #require(Tier.named(name))
        #expect(tier.vCPUs == vCPUs)
        #expect(tier.memoryGB == memoryGB)
    }

    /// The scale-out lab uses M40 with 160 GB per shard.
    @Test func hasTheProofsDisk() {
        #expect(Tier.standard.name == "M40")
        #expect(Tier.standard.diskGB == 160)
    }

    /// Atlas, Customize Cluster Storage: at least 3,000 IOPS, 3 per GB from 1 TB, and at most 16,000.
    @Test func disksHaveAtlasStandardIOPS() {
        #expect(Tier.all.allSatisfy { TierModel.atlas.iops(diskGB: $0.diskGB) == 3_000 })
        #expect([1_000, 2_000, 6_000].map { TierModel.atlas.iops(diskGB: $0) } == [3_000, 6_000, 16_000])
    }

    /// Atlas, Cluster Sizing: a quarter of the memory up to M30, half of it from M40 on.
    @Test func cachesAsAtlasDoes() {
        #expect(Tier.all.map { TierModel.atlas.cacheBytes(of: $0) / 1_073_741_824 } == [0.5, 1, 2, 8, 16, 32])
    }

    @Test func insertsFasterOnMoreProcessorsAndShallowerIndexes() throws {
        let small = try #require(Tier.named("M30"))
        let large = try #require(Tier.named("M40"))
        #expect(
            ServiceModel.insertRate(large, documents: 1_000_000) == 2
                * ServiceModel.insertRate(small, documents: 1_000_000))
        #expect(
            ServiceModel.insertRate(large, documents: 100_000_000)
                < ServiceModel.insertRate(large, documents: 1_000_000))
    }
}
