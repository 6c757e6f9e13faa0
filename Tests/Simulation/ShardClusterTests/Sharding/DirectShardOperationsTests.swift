import BSON
import SimKernel
import Testing

@testable import ShardCluster

@Suite struct DirectShardOperationsTests {
    @Test(
        arguments: [
            (2, "clusterAdmin", 13), (1, "clusterAdmin", 0), (2, "directShardOperations", 0), (2, "root", 0),
        ] as [(Int, String, Int64)])
    func dataOnOneOfSeveralShardsNeedsARole(shards: Int, role: String, code: Int64) {
        let topology = Topology(shards: (1...shards).map { "shard-0\($0)" }, authorization: true)
        var guarded = Guarded(cluster: Cluster(topology, generator: Generator(seed: 3)))
        _ = guarded.add("kim", roles: ["userAdminAnyDatabase", "readWriteAnyDatabase", .string(role)])
        guarded.logIn("kim")
        for (database, collection, expected) in [("t", "c", code), ("admin", "c", 0)] {
            let outcome = guarded.cluster.begin(
                ["find": .string(collection)], database: database, on: .primary(ShardID(0)), as: ClientID(0))
            guard case .reply(let reply, _) = outcome else {
                Issue.record("the read waits")
                return
            }
            #expect(reply["code"]?.int64 ?? 0 == expected)
        }
        #expect(guarded.run(["find": "c"], in: "t")["ok"]?.truthy == true)
    }
}
