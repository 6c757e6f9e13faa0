import BSON
import CloudPlatform
import ShardCluster
import SimKernel
import Swarms
import SystemIO

extension Benchmark {
    /// The test scenario of CockroachDB's allocator simulator, run as a cluster of 32 shards.
    static let nodes32 = Benchmark(name: "nodes32") {
        let nodes = 32
        let ranges = 10_667
        let seconds = Int64(300)
        let namespace = Namespace("bench", "keys")
        let cluster = try preparedCluster(nodes: nodes, ranges: ranges, namespace)
        var traffic = KeyTraffic(cluster, namespace, seed: 3)
        let wall = try Stopwatch.seconds { try traffic.run(.seconds(seconds)) }
        let keys = traffic.keys.reduce(0, +)
        guard keys > 4_000_000, traffic.keys.count == nodes else {
            throw PlainError("The benchmark routed only \(keys) keys.", kind: .bug)
        }
        return .time(
            "nodes32", seconds: wall, wanted: 3,
            conditions: Conditions.with(
                "\(nodes) shards, \(ranges * 3) replicas of \(ranges) ranges, \(keys) keys (as hashes) routed one by one "
                    + "to their shard's queue, \(seconds) simulated seconds, balancer and trace hash on"))
    }

    private static func preparedCluster(nodes: Int, ranges: Int, _ namespace: Namespace) throws -> Cluster {
        let names = (1...nodes).map { $0 < 10 ? "node-0\($0)" : "node-\($0)" }
        var cluster = Cluster(Topology(shards: names), generator: Generator(seed: 1))
        let progress = cluster.shardCollection(namespace, hashing: "key", chunks: ranges)
        guard case .reply(let reply, _) = progress, reply["ok"]?.double == 1 else {
            throw PlainError("The benchmark cannot shard its collection.", kind: .bug)
        }
        return cluster
    }
}
