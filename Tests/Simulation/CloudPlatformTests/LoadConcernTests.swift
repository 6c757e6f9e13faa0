import BSON
import QueryLanguage
import ShardCluster
import SimKernel
import Testing

@testable import CloudPlatform

/// When a load's batches are acknowledged, and which of them a failover loses.
@Suite struct LoadConcernTests {
    private let set = SetRef.shard(ShardID(0))

    private func loaded(_ concern: BSONValue?, batches: Int32? = nil) throws -> World {
        var world = World(shards: 1)
        var options: BSONDocument = ["namespace": "shop.events", "batch": 1_000, "thinkTime": "100ms"]
        if let batches { options.append("batches", .int32(batches)) }
        if let concern { options.append("writeConcern", concern) }
        try world.call("load.start", .document(options))
        return world
    }

    /// The runs have the same random noise, so their latencies differ only by the write concern.
    @Test func acknowledgementCosts() throws {
        var means: [Double] = []
        for concern in [["w": 0], ["w": 1], ["w": "majority"], ["w": 2], nil] as [BSONValue?] {
            var world = try loaded(concern, batches: 20)
            world.wait(.minutes(2))
            #expect(try world.call("load.batches") == 20)
            means.append(try #require(try world.seconds("mean")))
        }
        #expect(abs(means[2] - means[1] - 0.001_5) < 1e-6)
        #expect(means[3] == means[2] && means[4] == means[2])
        #expect(abs(means[0] - 0.035) < 1e-6, "what the client takes to make a thousand documents")
    }

    /// A partitioned primary accepts writes until it steps down; those writes are rolled back.
    private func failedOver(
        _ concern: BSONValue?, default defaultConcern: BSONDocument? = nil
    ) throws -> (reported: Int64, found: Int64, longest: Double, failed: Int64) {
        var world = try loaded(concern)
        if let defaultConcern {
            world.run(["setDefaultRWConcern": 1, "defaultWriteConcern": .document(defaultConcern)])
        }
        world.wait(.seconds(30))
        let others = (1...2).map { NodeID.member(set, $0) }
        world.cluster.inject(
            .partition(from: [.member(set, 0)], to: others, twoWay: true), named: "partition", for: .seconds(40))
        world.wait(.minutes(2))
        try world.call("load.stop")
        world.wait(.minutes(1))
        #expect(world.cluster.allViolations == [])
        return (
            try #require(try world.call("load.documents").int64),
            try #require(world.run(["count": "events"], "shop")["n"]?.int64),
            try #require(try world.seconds("max")), try #require(try world.call("load.failed").int64)
        )
    }

    @Test func unreplicatedWritesAreLost() throws {
        for concern in [["w": 1], ["w": 0]] as [BSONValue] {
            let end = try failedOver(concern)
            #expect(end.found < end.reported - 10_000, "\(concern): told \(end.reported), found \(end.found)")
            #expect(end.failed == 0)
        }
    }

    /// Batches with a majority write concern wait for the failover, and are all stored exactly once.
    @Test func majorityWritesSurvive() throws {
        for concern in [["w": "majority"], ["w": 2], nil, [:]] as [BSONValue?] {
            let end = try failedOver(concern)
            #expect(end.reported == end.found, "\(String(describing: concern))")
            #expect(end.longest > 5)
            #expect(end.failed == 0)
        }
    }

    /// A load without a write concern uses the default from `setDefaultRWConcern`, as a command does.
    @Test func usesTheClusterDefaultIfNoConcernIsGiven() throws {
        let lost = try failedOver(nil, default: ["w": 1])
        #expect(lost.found < lost.reported - 10_000 && lost.failed == 0)
        let kept = try failedOver(["w": "majority"], default: ["w": 1])
        #expect(kept.found == kept.reported)
    }

    /// One shard rolls back its part of a batch while another shard's third member is down. The loss is only reported
    /// when that member is back.
    @Test func aLossIsReportedAfterTheOtherShardsFinish() throws {
        var world = World(shards: 2)
        world.run(["shardCollection": "shop.events", "key": ["key": 1]])
        world.run(["moveRange": "shop.events", "min": ["key": 30_000], "toShard": "shard-02"])
        world.wait(.minutes(1))
        let second = SetRef.shard(ShardID(1))
        let others = (1...2).map { NodeID.member(set, $0) }
        let began = world.cluster.now
        world.cluster.inject(
            .partition(from: [.member(set, 0)], to: others, twoWay: true), named: "a", for: .seconds(30))
        world.cluster.inject(.killed([.member(second, 2)]), named: "b", for: .seconds(120))
        world.wait(.seconds(1))
        let keys = KeyDistribution.uniform(KeyInterval(field: "key", low: 0, high: 99_999))
        let batch = try #require(keys.batches(count: 1_000, firstNumber: 0, padBytes: 0).first)
        let result = try world.cluster.insertLoad(Namespace(parsing: "shop.events"), batch)
        let shares = result.perShard.map(\.count)
        try #require(shares.count == 2)
        var write = LoadWrite(try WriteConcern(client: ["w": 3]), at: world.cluster.now)
        write.add(result)
        var outcome = write.poll(in: world.cluster)
        var isRolledBack = false
        while case .pending = outcome, world.cluster.now - began < .minutes(5) {
            world.wait(.milliseconds(500))
            outcome = write.poll(in: world.cluster)
            if world.cluster.now - began < .seconds(110) {
                isRolledBack = world.run(["count": "events"], "shop")["n"]?.int64 == shares[1]
            }
        }
        #expect(isRolledBack, "the first shard had lost its part long before")
        #expect(world.cluster.now - began > .seconds(120))
        guard case .lost(let count) = outcome else {
            Issue.record("\(outcome)")
            return
        }
        #expect(count == shares[0])
    }

    @Test func waitsNoLongerThanItsLimit() throws {
        var world = try loaded(["w": 3, "wtimeout": 2_000])
        world.wait(.seconds(10))
        world.cluster.inject(.killed([.member(set, 2)]), named: "kill")
        world.wait(.seconds(30))
        let error = try #require(try world.call("load.errors").array?.first?.document)
        #expect(error["code"] == 64)
        #expect((error["count"]?.int64 ?? 0) > 5)
        #expect(world.error("load.start", ["namespace": "a.b", "writeConcern": ["w": -1]])?.code == 9)
        #expect(world.error("load.start", ["namespace": "a.b", "writeConcern": ["v": 1]])?.code == 40_415)
    }
}
