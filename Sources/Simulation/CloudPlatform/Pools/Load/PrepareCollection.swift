import BSON
import QueryLanguage
import ShardCluster
import SimKernel

extension Platform {
    /// Creates a run's collection if it is missing. A direct connection to a replica set needs it on that shard.
    ///
    /// - Throws: BadValue (2) if the collection is elsewhere or cannot be created.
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
        if cluster.topology.sharded, cluster.home(of: name) == nil {
            _ = execute(["create": .string(name.collection)], database: name.database, cluster: &cluster)
        }
    }
}

extension Cluster {
    fileprivate func isUnsharded(_ name: Namespace) -> Bool { (try? chunkFacts(name)) == nil }

    /// The database's primary shard, where new unsharded collections are created; nil if the database does not exist.
    fileprivate func home(of name: Namespace) -> ShardID? {
        catalog.databases.first { $0.name == name.database }?.primary
    }
}
