import BSON
import SimKernel
import Testing

@testable import ShardCluster
@testable import ShardStorage
@testable import Swarms

/// Breaks one invariant of each type in a running swarm, whose next step must report it.
struct BrokenInvariantTests {
    private func report(after corrupt: (inout Cluster) -> Void) -> String {
        var swarm = Swarm(seed: 1, injectedBugs: [], topology: nil, parts: SwarmPart.all)
        swarm.prepare()
        for _ in 1...20 { swarm.step() }
        #expect(swarm.report.violations == [])
        corrupt(&swarm.cluster)
        swarm.step()
        return swarm.report.violations.joined(separator: "\n")
    }

    @Test("A replica set with two primaries in one term is reported")
    func replicaSet() {
        let found = report { $0.shards[0].replicaSet[forTest: 1].role = .primary(electedAt: 0) }
        #expect(found.contains("a second primary of term 1"))
    }

    @Test("A chunk map with an empty chunk is reported")
    func chunkMap() {
        let found = report { cluster in
            cluster.changeChunks(of: Swarm.items) { map, newID in map.split(0, at: [map.chunks[0].min], newID: newID) }
        }
        #expect(found.contains("swarm.items: chunk 0 has an empty range"))
    }

    @Test("A lock without a transaction is reported")
    func transactions() {
        let key = LockKey(shard: ShardID(0), namespace: Swarm.items, index: "", key: IndexKey(Int64(0)))
        let found = report { $0.transactions.lock(key, for: .max) }
        #expect(found.contains("swarm.items: locked by no open transaction"))
    }

    @Test("A command that does not end is reported")
    func runningCommand() {
        let found = report { $0.running.enter(independentSet: ShardID(0)) }
        #expect(found.contains("a command has left its state"))
    }
}
