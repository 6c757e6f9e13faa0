import BSON
import SimKernel
import Testing

@testable import ShardCluster

@Suite struct OplogWindowTests {
    private var harness = ReplicationHarness()
    private var primary: NodeAddress { .primary(harness.shard) }

    /// The state of a member that was down while more than the default oplog was written.
    private mutating func stateAfterOutage() -> String {
        harness.kill(2)
        harness.overflowOplog()
        harness.cluster.restart(harness.node(2))
        harness.wait(.minutes(1))
        return harness.set.members[2].role.stateName
    }

    @Test mutating func aMemberThatFellOffTheOplogNeedsAnInitialSync() throws {
        #expect(stateAfterOutage() == "RECOVERING")
        #expect(harness.cluster.timeline.entries.count { $0.kind == .tooStale } == 1)
        let stats = harness.run(["collStats": "oplog.rs"], in: "local", on: primary)
        #expect(stats["maxSize"] == .int32(32 << 20) && stats["size"]?.int64 ?? 0 > 27 << 20)
        let configuration = try #require(
            harness.run(["replSetGetConfig": 1], in: "admin", on: primary)["config"]?.document)
        let members = try #require(configuration["members"]?.array)
        for (version, count) in [(2, 2), (3, 3)] {
            let changed = configuration.setting("members", .array(Array(members.prefix(count))))
                .setting("version", .integer(version))
            harness.run(["replSetReconfig": .document(changed)], in: "admin", on: primary)
            harness.wait(.seconds(30))
        }
        #expect(harness.set.members[2].role.stateName == "SECONDARY" && harness.stored(2).count == 9)
    }

    @Test mutating func aLargerOplogLetsItCatchUp() {
        #expect(harness.run(["replSetResizeOplog": 1, "size": 100], in: "admin", on: primary)["code"] == 2)
        harness.run(["replSetResizeOplog": 1, "size": 990], in: "admin", on: primary)
        #expect(harness.run(["collStats": "oplog.rs"], in: "local", on: primary)["maxSize"] == .int32(990 << 20))
        #expect(stateAfterOutage() == "SECONDARY")
    }

    @Test mutating func theOplogGrowsToKeepTheCommitPoint() {
        for member in [1, 2] { harness.halt(member) }
        harness.overflowOplog(writeConcern: ["w": 1])
        for member in [1, 2] { harness.halt(member, false) }
        harness.wait(.seconds(5))
        #expect(harness.set.members.allSatisfy { $0.applied == harness.set.members[0].applied })
        harness.run(harness.insertion(10))
        #expect(harness.cluster[harness.shard].oplog.bytes <= Oplog.bytesLimit)
    }
}

extension ReplicationHarness {
    /// Writes 36 MB.
    mutating func overflowOplog(writeConcern: BSONValue = ["w": "majority"]) {
        let text = BSONValue.string(String(repeating: "x", count: 4 << 20))
        for id in 1...9 {
            run(["insert": "items", "documents": [["_id": .integer(id), "text": text]], "writeConcern": writeConcern])
        }
    }
}
