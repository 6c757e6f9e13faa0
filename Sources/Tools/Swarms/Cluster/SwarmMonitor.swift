import BSON
import ShardCluster
import SimKernel

/// Cheap invariants, checked after every event, with the earlier state that they need.
struct SwarmMonitor: Sendable {
    /// Faults have stopped, and clients start no new jobs.
    var isHealing = false
    private var versions: [ChunkVersion] = []
    private var shards: [ShardState] = []

    private struct ShardState {
        /// The newest point that a member knew to be committed, and the shard's history at that time.
        var committed = OpTime.none
        var history = HistoryID.first
        var term: Int64 = 0
    }

    mutating func begin(_ cluster: Cluster) { _ = check(cluster) }

    mutating func check(_ cluster: Cluster) -> [String] {
        var faults = cluster.electionLog.violations
        while shards.count < cluster.shards.count { shards.append(ShardState()) }
        for shard in shards.indices where cluster.shards[shard].replicaSet.isDisturbed {
            check(shard, of: cluster, &faults)
        }
        let changed = changedChunks(cluster, &faults)
        if !changed.isEmpty { faults += cluster.checkChunks(of: changed) }
        return faults
    }

    /// Terms only grow, a term has one primary, and what was committed is in the history of every later primary.
    private mutating func check(_ index: Int, of cluster: Cluster, _ faults: inout [String]) {
        var state = shards[index]
        let members = cluster.shards[index].replicaSet.members
        for place in members.indices {
            state.committed = max(state.committed, members[place].replication.committed)
            guard members[place].isPrimary else { continue }
            for other in members.indices.dropFirst(place + 1)
            where members[other].isPrimary && members[other].ballot.term == members[place].ballot.term {
                faults.append("\(cluster.shards[index].name): two primaries of term \(members[place].ballot.term)")
            }
        }
        let term = cluster.shards[index].replicaSet.term
        if term < state.term { faults.append("\(cluster.shards[index].name): the term went back") }
        state.term = term
        if state.history != cluster.shards[index].history.id {
            state.history = cluster.shards[index].history.id
            if state.committed != .none, !cluster.shards[index].history.contains(state.committed),
                !cluster.shards[index].oplog.hasDropped
            {
                faults.append("\(cluster.shards[index].name): a new primary lacks a committed entry")
            }
        }
        shards[index] = state
    }

    /// The collections whose chunks have changed. Versions only grow. Collections are neither created nor dropped, so each
    /// keeps its place.
    private mutating func changedChunks(_ cluster: Cluster, _ faults: inout [String]) -> [Namespace] {
        var changed: [Namespace] = []
        var place = 0
        cluster.catalog.collections.forEachValue { entry in
            let version = entry.chunks.version
            if place >= versions.count {
                versions.append(version)
                changed.append(entry.namespace)
            } else if versions[place] != version {
                if version < versions[place] { faults.append("\(entry.namespace): its version went back") }
                versions[place] = version
                changed.append(entry.namespace)
            }
            place += 1
        }
        return changed
    }
}
