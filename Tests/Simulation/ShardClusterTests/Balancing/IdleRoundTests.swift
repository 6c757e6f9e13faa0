import BSON
import ShardStorage
import SimKernel
import Testing

@testable import ShardCluster

@Suite struct IdleRoundTests {
    private var harness: AdminHarness = AdminHarness(shards: 3)

    init() throws {
        for name in ["items", "a", "b"] { try harness.load(count: 100, name: name) }
        harness.run(["addShardToZone": "shard-01", "zone": "z"])
    }

    @Test(arguments: [false, true])
    mutating func onlyRoundsAfterAChangeCostWork(writesPeriodicNoops: Bool) {
        if writesPeriodicNoops { harness.cluster.events.schedule(.periodicNoop, at: harness.cluster.now) }
        for low in 0..<50 {
            harness.run([
                "updateZoneKeyRange": "test.a", "min": ["key": .integer(low)], "max": ["key": .integer(low + 1)],
                "zone": "z",
            ])
        }
        harness.wait(seconds: 600)
        harness.run(["insert": "a", "documents": [["key": 1]]], in: "test")
        let meter = WorkMeter(limit: 0)
        meter.measure { harness.cluster.advance(to: harness.cluster.now + .seconds(200)) }
        // One full round of the twenty, and 8 units for each no-op on three shards.
        #expect((writesPeriodicNoops ? 500..<600 : 50..<100).contains(-meter.left))
    }

    @Test mutating func skippingRoundsChangesNothing() throws {
        let changes: [(inout AdminHarness) throws -> Void] = [
            { try $0.load(count: 6_000, name: "c") }, { try $0.setRangeSize(megabytes: 1) },
            {
                _ = try $0.cluster.insertBulk(
                    Namespace("test", "b"),
                    .init(field: "key", low: 0, width: 100, count: 6_000, firstNumber: 100, padBytes: 999))
            },
            { $0.run(["updateZoneKeyRange": "test.a", "min": ["key": 1], "max": ["key": 9], "zone": "z"]) },
            { $0.run(["addShardToZone": "shard-02", "zone": "z"]) },
            { $0.run(["removeShardFromZone": "shard-01", "zone": "z"]) }, { $0.run(["removeShard": "shard-03"]) },
        ]
        var unskipped = harness
        for change in changes {
            try change(&harness)
            try change(&unskipped)
            for _ in 0..<120 {
                unskipped.cluster.balancer.idleInputs = nil
                unskipped.wait(seconds: 10)
            }
            harness.wait(seconds: 1_200)
            #expect(harness.cluster.balancer.idleInputs != nil)
            #expect(harness.cluster.stateHash() == unskipped.cluster.stateHash())
        }
        let draws = [harness.cluster.generator.next(), unskipped.cluster.generator.next()]
        #expect(draws[0] == draws[1])
    }
}
