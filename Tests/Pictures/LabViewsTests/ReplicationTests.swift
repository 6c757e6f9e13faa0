import BSON
import ShardCluster
import SimKernel
import Testing

@testable import LabViews

@Suite struct ReplicationTests {
    @Test func replicaSets() throws {
        var cluster = Cluster(Topology(shards: ["rs0", "rs1"], replicas: 3), generator: Generator(seed: 3), at: 0)
        cluster.advance(to: .seconds(30))
        cluster.inject(.killed([.member(.shard(ShardID(0)), 0)]), named: "kill")
        for member in 0..<3 { cluster.inject(.killed([.member(.shard(ShardID(1)), member)]), named: "kill") }
        cluster.advance(to: .seconds(60))
        let picture = ReplicationPicture(cluster)
        #expect(picture.sets.map(\.name) == ["config", "rs0", "rs1"])
        let set = try #require(picture.sets.first { $0.name == "rs0" })
        #expect(set.term == 2 && set.majority == 2 && set.votes == 3)
        #expect(set.members.map(\.isHealthy) == [false, true, true])
        #expect(set.members.map(\.state).sorted() == ["(not reachable/healthy)", "PRIMARY", "SECONDARY"])
        #expect(picture.sets[2].viewer == nil)
        let lines = ReplicationText.lines(picture, on: Surface(width: 100))
        #expect(lines.contains("rs1: no member responds"))
        #expect(lines.contains { $0.contains("rs0-a") && $0.contains("(not reachable/healthy)") })
    }

    /// The picture is built from replies in the server's format.
    @Test func replicaSetReplies() throws {
        let status: BSONDocument = [
            "set": "rs<0>", "term": .int64(7), "majorityVoteCount": 2, "votingMembersCount": 3,
            "members": [
                [
                    "_id": 0, "name": "a.example:27017", "health": 1.0, "stateStr": "PRIMARY", "self": true,
                    "optimeDate": .date(100_000),
                ],
                [
                    "_id": 1, "name": "b.example:27017", "health": 1.0, "stateStr": "SECONDARY",
                    "optimeDate": .date(88_000), "syncSourceHost": "a.example:27017",
                ],
                ["_id": 2, "name": "c.example:27017", "health": 1.0, "stateStr": "ARBITER"],
                ["_id": 3, "name": "d.example:27017", "health": 1.0, "stateStr": "STARTUP2", "optimeDate": .date(0)],
            ],
        ]
        let configuration: BSONDocument = [
            "config": [
                "members": [
                    ["_id": 1, "votes": 0, "priority": 0.0, "hidden": true, "secondaryDelaySecs": .int64(10)]
                ]
            ]
        ]
        let set = ReplicationPicture.ReplicaSet(status: status, configuration: configuration)
        let lines = ReplicationText.lines(ReplicationPicture(sets: [set]), on: Surface(width: 100))
        #expect(
            lines == [
                "rs<0>: primary a, term 7, a majority is 2 of 3 votes, as a sees it",
                "  member  state      behind  follows  votes  priority  remarks",
                "  a       PRIMARY                         1         1",
                "  b       SECONDARY    12 s  a            0         0  hidden; delayed by 10 s",
                "  c       ARBITER                         1         1",
                "  d       STARTUP2                        1         1",
            ])
    }
}
