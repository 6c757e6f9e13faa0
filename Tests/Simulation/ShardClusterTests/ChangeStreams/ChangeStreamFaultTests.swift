import BSON
import SimKernel
import Testing

@testable import ShardCluster

@Suite struct ChangeStreamFaultTests {
    @Test func anUncommittedWriteHoldsBackLaterOnesOfOtherShards() {
        var harness = ReplicationHarness.sharded()
        var watcher = Watcher(&harness)
        for member in [1, 2] { harness.halt(member) }
        for id in [1, 101] { harness.run(harness.insertion(id, writeConcern: ["w": 1])) }
        #expect(watcher.ids(&harness).isEmpty)
        guard case .waiting(let operation) = harness.begin(watcher.getMore(["maxTimeMS": 60_000])) else {
            Issue.record("the getMore did not wait")
            return
        }
        harness.halt(1, false)
        harness.wait(.seconds(5))
        let events = harness.cluster.poll(operation)?.reply.value(at: ["cursor", "nextBatch"])?.array
        #expect(events?.map { $0.document?["documentKey"] } == [["_id": 1], ["_id": 101]])
    }

    @Test func aWriteThatIsRolledBackNeverAppears() {
        var harness = ReplicationHarness.sharded()
        var routed = Watcher(&harness)
        var direct = Watcher(&harness, on: .member(harness.shard, 0))
        harness.cutOff([0], with: [.router(0), .client])
        harness.run(harness.insertion(1, writeConcern: ["w": 1]))
        #expect(harness.awaitPrimary(not: [0]) != nil)
        var ids = routed.ids(&harness) + direct.ids(&harness)
        harness.heal()
        harness.wait(.seconds(30))
        #expect(harness.cluster[harness.shard].rollbacks.count == 1)
        harness.run(harness.insertion(2))
        ids += routed.ids(&harness) + direct.ids(&harness)
        #expect(ids == [2, 2])
    }

    /// What remains in the collection was reported exactly once, in the order of the writes.
    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func nothingIsLostOrDoubledAcrossFailoversMigrationsAndResharding(seed: UInt64) {
        var harness = ReplicationHarness.sharded(seed: seed)
        var generator = Generator(seed: seed)
        var watcher = Watcher(&harness)
        var (written, seen): ([Int64], [Int64]) = ([], [])
        for round in 0..<24 {
            let shard = ShardID(Int(generator.below(2)))
            let primary = harness.cluster[shard].replicaSet.primary ?? 0
            let id = round + 100 * shard.slot
            written.append(Int64(id))
            harness.run(harness.insertion(id, writeConcern: ["w": generator.below(2) == 0 ? 1 : "majority"]))
            if round % 6 == 1 {
                harness.cluster.inject(.killed([.member(.shard(shard), primary)]), named: "kill")
                seen += watcher.ids(&harness, batchSize: 1)
                harness.wait(.seconds(15))
                harness.cluster.restart(.member(.shard(shard), primary))
                harness.wait(.seconds(10))
            } else if round % 6 == 3 {
                harness.run(
                    [
                        "moveChunk": "test.items", "find": ["_id": .integer(id)],
                        "to": .string("shard-0\(2 - shard.slot)"),
                    ],
                    in: "admin")
                harness.wait(.minutes(16))
            } else if round == 22 {
                let reply = harness.run(
                    ["reshardCollection": "test.items", "key": ["_id": "hashed"], "numInitialChunks": 2], in: "admin")
                #expect(reply["ok"]?.truthy == true, "\(reply)")
            }
            if generator.below(2) == 0 { seen += watcher.ids(&harness, batchSize: 2) }
        }
        for _ in 0..<2 { seen += watcher.ids(&harness) }
        let stored = harness.ids()
        #expect(watcher.error == nil && watcher.resumes > 0 && stored.count >= 20)
        #expect(seen == written.filter(stored.contains))
    }

    @Test func aStreamFollowsItsCollectionToANewShardAndOffARemovedOne() {
        var harness = ReplicationHarness.sharded()
        var watcher = Watcher(&harness)
        let start = watcher.token
        harness.run(harness.insertion(101))
        harness.run(["addShard": "shard-03"], in: "admin")
        harness.run(["moveChunk": "test.items", "find": ["_id": 100], "to": "shard-03"], in: "admin")
        for _ in 0..<3 {
            harness.run(["removeShard": "shard-02"], in: "admin")
            harness.wait(.minutes(4))
            if watcher.token == start { #expect(watcher.ids(&harness) == [101]) } else { _ = watcher.next(&harness) }
        }
        harness.wait(.minutes(5))
        harness.run(["removeShard": "shard-02"], in: "admin")
        #expect(harness.cluster[ShardID(1)].state == .removed)
        harness.run(harness.insertion(102))
        #expect(watcher.ids(&harness) == [102])
        var resumed = Watcher(&harness, ["resumeAfter": start])
        #expect(resumed.ids(&harness) == [101, 102])
    }

    @Test func aPositionThatLeftTheOplogIsHistoryLost() {
        var harness = ReplicationHarness()
        var watcher = Watcher(&harness)
        let start = watcher.token
        harness.overflowOplog()
        #expect(watcher.next(&harness).isEmpty && watcher.error?["codeName"] == "ChangeStreamHistoryLost")
        #expect(Watcher(&harness, ["resumeAfter": start]).error?["code"] == 286)
        #expect(Watcher(&harness).error == nil)
    }
}
