import BSON
import SimKernel
import Testing

@testable import ShardCluster
@testable import ShardStorage

@Suite struct WaitForDeleteTests {
    private var harness = AdminHarness()

    init() {
        harness.run(["shardCollection": "test.items", "key": ["key": 1]])
        harness.run(["split": "test.items", "middle": ["key": 5]])
        harness.run(["insert": "items", "documents": [["key": 1], ["key": 7], ["key": 8]]], in: "test")
    }

    /// Includes orphans.
    private func stored() -> Int {
        harness.cluster.shards.reduce(0) { $0 + ($1.collections[Namespace("test", "items")]?.count ?? 0) }
    }

    private static let move: BSONDocument = [
        "moveRange": "test.items", "min": ["key": 5], "toShard": "shard-02", "waitForDelete": true,
    ]

    @Test(arguments: [
        move, ["moveChunk": "test.items", "find": ["key": 7], "to": "shard-02", "_waitForDelete": true],
        ["moveChunk": "test.items", "find": ["key": 7], "to": "shard-02", "waitForDelete": true],
    ])
    mutating func leavesNoOrphansAndTheRangeCanMoveBack(_ command: BSONDocument) {
        #expect(harness.run(command)["ok"] == 1.0)
        #expect(stored() == 3)
        #expect(harness.run(["moveRange": "test.items", "min": ["key": 5], "toShard": "shard-01"])["ok"] == 1.0)
        #expect(stored() == 5)
        #expect(harness.faults.isEmpty)
    }

    @Test mutating func waitsForItsOwnRangeOnly() {
        harness.run(["moveChunk": "test.items", "find": ["key": 1], "to": "shard-02"])
        harness.run(Self.move)
        #expect(stored() == 4)
    }

    @Test mutating func waitsForAnOpenCursorAndEndsWithTheCollection() {
        harness.run(["find": "items", "batchSize": 1], in: "test")
        guard case .waiting(let operation) = harness.cluster.begin(Self.move, database: "admin") else {
            Issue.record("The move did not wait.")
            return
        }
        harness.wait(seconds: 60)
        #expect(harness.documents() == [1, 2])
        #expect(!harness.cluster.operations.hasAnswered(operation))
        harness.run(["drop": "items"], in: "test")
        harness.wait(seconds: 60)
        #expect(harness.cluster.operations.hasAnswered(operation))
    }

    @Test mutating func theBalancerHasASettingForIt() throws {
        try harness.cluster.writeSetting(["_id": "balancer", "_waitForDelete": true])
        harness.run(["removeShard": "shard-01"])
        harness.wait(seconds: 60)
        #expect(harness.documents() == [0, 3])
        #expect(stored() == 3)
    }

}
