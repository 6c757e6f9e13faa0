package import SimKernel

/// Latencies of commands in virtual time, without the documents that they read or write. They model nodes in one region
/// (Docs/reference/Models.md), with a round trip of half a millisecond.
package enum CommandCosts {
    /// Client to router and back, with parsing.
    package static let roundTrip: Micros = 500
    /// A driver's serverSelectionTimeoutMS.
    package static let serverSelection: Micros = .seconds(30)
    /// A command that a router answers without asking other nodes.
    package static let local: Micros = 600
    /// A command that reads from the config servers.
    package static let catalogRead: Micros = 2_000
    /// A majority write to the config servers.
    package static let metadata: Micros = 15_000
    /// Creating or sharding a collection: the coordinator's steps on the primary shard and the config servers.
    package static let shardCollection: Micros = 250_000
    /// Dropping a collection or database: the coordinator's critical section and its majority writes.
    package static let drop: Micros = 120_000
    /// A split or merge: the shard's critical section and a majority write.
    package static let splitOrMerge: Micros = 40_000
    /// removeShard's update of the shard's state.
    package static let removeShard: Micros = 30_000
    /// Starting the members of a new replica set, its initiation and first election.
    package static let replicaSetStart: Micros = .milliseconds(12_000)
    /// replSetInitiate: checks on the members, and the write of the configuration.
    package static let initiate: Micros = .milliseconds(300)
    /// addShard of a running set: checks on the set, and the write to the catalog.
    package static let addShard: Micros = .milliseconds(600)
    /// Index entries that a build adds per second on a shard.
    package static let indexEntriesPerSecond: Int64 = 500_000

    package static func indexBuild(documents: Int) -> Micros {
        metadata + Micros(documents) * 1_000 / (indexEntriesPerSecond / 1_000)
    }
}
