import BSON
import QueryLanguage
import ShardCluster
import SimKernel

extension Platform {
    /// Makes the collection of a run where it is missing; a set's members take only what lives there.
    ///
    /// - Throws: BadValue (2) where the collection lives elsewhere.
    mutating func prepareCollection(
        _ specification: RunSpecification, cluster: inout Cluster
    ) throws(CommandError) {
        let name = specification.namespace
        for place in [specification.reads, specification.writes] {
            let client = pools.clients[place].specification
            guard case .set(let shard) = client.target else { continue }
            let set = cluster[.shard(shard)].name
            if cluster.shards[shard.slot].collections[name] != nil, cluster.isUnsharded(name) { continue }
            let home = cluster.home(of: name)
            guard cluster.isUnsharded(name), home == nil || home == shard else {
                throw .badValue(
                    "\(name.text) is sharded or is on a different shard from \(set). Remove replicaSet, so that \(client.name) connects to the routers."
                )
            }
            if home == nil, cluster.presentShards.count > 1 {
                _ = execute(
                    ["enableSharding": .string(name.database), "primaryShard": .string(set)], database: "admin",
                    cluster: &cluster)
            }
            _ = execute(["create": .string(name.collection)], database: name.database, cluster: &cluster)
            guard cluster.shards[shard.slot].collections[name] != nil else {
                throw .badValue(
                    "\(name.text) could not be created on \(set), which may have no primary. Create it first, or wait for the election."
                )
            }
        }
        // A router answers reads of a missing database itself, so they would put no load on any member.
        if rules.cluster.poolRunCreatesDatabase, cluster.topology.sharded, cluster.home(of: name) == nil {
            _ = execute(["create": .string(name.collection)], database: name.database, cluster: &cluster)
        }
    }
}

extension Cluster {
    fileprivate func isUnsharded(_ name: Namespace) -> Bool { (try? chunkFacts(name)) == nil }

    /// The shard that new unsharded collections of a database are made on; nil where there is no such database.
    fileprivate func home(of name: Namespace) -> ShardID? {
        catalog.databases.first { $0.name == name.database }?.primary
    }
}
