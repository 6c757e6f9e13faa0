import BSON
import SimKernel
import Testing

@testable import QueryLanguage
@testable import ShardCluster
@testable import ShardStorage

struct ShardingRoutingTests {
    private let name = Namespace("test", "items")

    private func prepared() throws -> AdminHarness {
        var harness = AdminHarness()
        harness.run(["balancerStop": 1])
        try harness.load(count: 1000)
        return harness
    }

    /// A router uses its old table until a shard refuses a request; a split does not make the table stale.
    @Test func staleRouter() throws {
        var harness = try prepared()
        let key = KeyString(.integer(60))
        #expect(try harness.cluster.shardOwning(name, key: key) == ShardID(0))
        let before = harness.cluster.routers[0].refreshes
        harness.run(["split": "test.items", "middle": ["key": 50]])
        #expect(try harness.cluster.shardOwning(name, key: key) == ShardID(0))
        #expect(harness.cluster.routers[0].refreshes == before)
        harness.run(["moveChunk": "test.items", "find": ["key": 60], "to": "shard-02"])
        let stale = harness.cluster.routers[0].tables[name]
        #expect(stale?.shard(owning: key) == ShardID(0))
        #expect(try harness.cluster.shardOwning(name, key: key) == ShardID(1))
        #expect(harness.cluster.routers[0].staleConfigErrors == 1)
        #expect(harness.cluster.routers[0].refreshes == before + 1)
    }

    /// After a collection is dropped and sharded again, the old routing table has a different generation.
    @Test func anotherGeneration() throws {
        var harness = try prepared()
        _ = try harness.cluster.shardsOwning(name, nil)
        harness.run(["drop": "items"], in: "test")
        #expect(try harness.cluster.shardsOwning(name, nil) == [ShardID(0)])
        harness.run(["shardCollection": "test.items", "key": ["other": 1]])
        _ = try harness.cluster.shardsOwning(name, nil)
        #expect(harness.cluster.routers[0].tables[name]?.pattern.document == ["other": 1])
    }

    /// Intervals reach exactly the shards that own a part of them.
    @Test func targeting() throws {
        var harness = try prepared()
        harness.run(["moveRange": "test.items", "toShard": "shard-02", "min": ["key": 30], "max": ["key": 60]])
        func shards(_ low: Int64, _ high: Int64) throws -> [ShardID] {
            try harness.cluster.shardsOwning(
                name, [KeyRange(low: KeyString(.int64(low)), high: KeyString(.int64(high)))])
        }
        #expect(try shards(0, 30) == [ShardID(0)])
        #expect(try shards(30, 60) == [ShardID(1)])
        #expect(try shards(0, 31) == [ShardID(0), ShardID(1)])
        #expect(try shards(59, 61) == [ShardID(0), ShardID(1)])
        #expect(try shards(60, 61) == [ShardID(0)])
        #expect(try harness.cluster.shardsOwning(name, [.all]) == [ShardID(0), ShardID(1)])
        #expect(try harness.cluster.shardsOwning(name, [.prefix(KeyString(.integer(40)))]) == [ShardID(1)])
        #expect(throws: CommandError.self) { try harness.cluster.shardsOwning(Namespace("none", "x"), nil) }
    }

    /// Every document of a generated batch is on the shard that owns its key.
    @Test func bulkIsRouted() throws {
        var harness = try prepared()
        harness.run(["moveRange": "test.items", "toShard": "shard-02", "min": ["key": 30], "max": ["key": 60]])
        let before = harness.cluster.routers[0].refreshes
        let result = try harness.cluster.insertBulk(
            name, BulkBatch(field: "key", low: 20, width: 20, count: 2000, firstNumber: 1000))
        #expect(result.perShard.map(\.count) == [1000, 1000])
        #expect(harness.cluster.routers[0].refreshes == before + 1)
        #expect(harness.documents() == [700 + 1000, 300 + 1000])
        #expect(harness.cluster.allViolations == [])
        #expect(throws: CommandError.self) {
            try harness.cluster.insertBulk(
                name, BulkBatch(field: "other", low: 0, width: 20, count: 10, firstNumber: 5000))
        }
        #expect(harness.cluster.allViolations == [])
    }

    /// The fast path for repeated batches stores the same documents as separate inserts.
    @Test func repeatedBatches() throws {
        var harness = try prepared()
        harness.run(["moveRange": "test.items", "toShard": "shard-02", "min": ["key": 30], "max": ["key": 60]])
        var expected = harness.cluster.shards.compactMap { $0.collections[name] }
        let whole = KeyString.lowest
        let cuts = [whole, KeyString(.integer(30)), KeyString(.integer(60)), .highest]
        for number in 1...5 as ClosedRange<Int64> {
            let batch = BulkBatch(field: "key", low: 0, width: 90, count: 900, firstNumber: number * 1000)
            _ = try harness.cluster.insertBulk(name, batch)
            for (part, shard) in [(0, 0), (1, 1), (2, 0)] {
                try expected[shard].append(bulk: batch, range: KeyRange(low: cuts[part], high: cuts[part + 1]))
            }
        }
        for (index, collection) in expected.enumerated() {
            let stored = try #require(harness.cluster.shards[index].collections[name])
            #expect(stored.bulk.totals == collection.bulk.totals)
            #expect(Set(stored.bulk.runs) == Set(collection.bulk.runs))
        }
        #expect(harness.cluster.allViolations == [])
    }

    @Test func aCopyOfTheClusterIsIndependentOfTheOriginal() throws {
        var harness = try prepared()
        let before = harness.cluster
        let hash = before.stateHash()
        harness.run(["moveRange": "test.items", "toShard": "shard-02", "min": ["key": 30], "max": ["key": 60]])
        #expect(before.stateHash() == hash)
        #expect(harness.cluster.stateHash() != hash)
    }
}
