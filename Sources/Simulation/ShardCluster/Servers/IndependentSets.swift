import BSON
import QueryLanguage

/// Replica sets that the learner has initiated and not added to the cluster. Each has databases of its own, which become the
/// cluster's when it becomes a shard.
extension Cluster {
    func independentSet(at node: NodeAddress) -> ShardID? {
        guard servers.isInUse else { return nil }
        switch node {
        case .primary(let set), .member(let set, _): return self[set].state == .unattached ? set : nil
        default: return nil
        }
    }

    /// Whether a node is a member of a shard, or was started with `--shardsvr` to become one.
    func isShardServer(_ node: NodeAddress) -> Bool {
        switch node {
        case .primary, .member:
            servers.isInUse ? server(at: node).map { servers.processes[$0].line.role } == .shard : topology.sharded
        default: false
        }
    }

    /// Swaps in a set's own catalog for the duration of one command.
    mutating func enter(independentSet set: ShardID) {
        exchangeCatalogs(with: set)
        running.enter(independentSet: set)
    }

    mutating func leave(independentSet set: ShardID) {
        exchangeCatalogs(with: set)
        running.leaveIndependentSet()
    }

    private mutating func exchangeCatalogs(with set: ShardID) {
        var own = independentCatalogs[set] ?? Catalog(clusterID: self[set].replicaSet.id)
        swap(&catalog, &own)
        independentCatalogs[set] = own
    }

    /// - Throws: OperationFailed (96) if the cluster already has a database of the same name.
    func requireNewDatabases(of set: ShardID, named text: String) throws(CommandError) {
        for database in independentCatalogs[set]?.databases ?? [] {
            guard let existing = catalog.database(database.name) else { continue }
            throw .operationFailed(
                "can't add shard '\(text)' because a local database '\(database.name)' exists in another "
                    + self[existing.primary].name)
        }
    }

    /// Makes a new shard the primary shard of the databases that its replica set already has.
    mutating func adoptDatabases(of shard: ShardID) {
        guard let own = independentCatalogs.removeValue(forKey: shard) else { return }
        for (name, view) in own.views { catalog.views[name] = view }
        for database in own.databases {
            catalog.insert(
                DatabaseEntry(
                    name: database.name, primary: shard, uuid: newUUID(), timestamp: clock.tick(at: now)))
        }
    }
}
