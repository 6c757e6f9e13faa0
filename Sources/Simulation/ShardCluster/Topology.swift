/// The initial composition of a cluster.
package struct Topology: Sendable, Hashable {
    /// Names of the shards, which are also their replica sets' names.
    package var shards: [String]
    /// Members of each shard's replica set.
    package var replicas: Int
    /// Routers (mongos processes).
    package var routers: Int
    /// Members of the config servers' replica set.
    package var configServers: Int
    /// Instance size of the shards' members, such as "M40".
    package var tier: String
    /// Cloud region of all nodes, such as "EU_WEST_2".
    package var region: String
    /// The regions over which the members of each set are distributed round-robin; all in `region` if empty.
    package var memberRegions: [String]
    /// The regions of shards whose members are all elsewhere, by name.
    package var shardRegions: [String: String]
    /// False for one replica set without routers and config servers.
    package var sharded: Bool
    /// `security.authorization`.
    package var authorization: Bool
    /// Hosts on which the learner starts the processes; empty for a cluster that is already running.
    package var hosts: [String]
    /// Whether disk usage includes the free space in files. False only in legacy editions.
    package let keepsFileSizes: Bool
    /// Whether the documents of loads fill the oplog, only its size limits it, and idle primaries write no-ops.
    package let hasRealisticOplog: Bool
    /// Whether the oplog shows an update as a diff. It is stored as the new document in any case.
    package let hasOplogDiffs: Bool
    /// Whether the size of oplog entries limits how fast a member applies them. False only in legacy editions.
    package let limitsApplyRate: Bool
    /// Whether a new directory belongs to root, so that the service needs a `chown`.
    package let hasFileOwners: Bool

    /// The maximum number of shards in a cluster, as in Atlas.
    package static let shardLimit = 50

    package init(
        shards: [String], replicas: Int = 3, routers: Int = 1, configServers: Int = 3, tier: String = "M40",
        region: String = "EU_WEST_2", memberRegions: [String] = [], shardRegions: [String: String] = [:],
        sharded: Bool = true, authorization: Bool = false, hosts: [String] = [], keepsFileSizes: Bool = true,
        hasRealisticOplog: Bool = false, hasOplogDiffs: Bool = false, limitsApplyRate: Bool = true,
        hasFileOwners: Bool = false
    ) {
        self.shards = shards
        self.replicas = replicas
        self.routers = routers
        self.configServers = configServers
        self.tier = tier
        self.region = region
        self.memberRegions = memberRegions
        self.shardRegions = shardRegions
        self.sharded = sharded
        self.authorization = authorization
        self.hosts = hosts
        self.keepsFileSizes = keepsFileSizes
        self.hasRealisticOplog = hasRealisticOplog
        self.hasOplogDiffs = hasOplogDiffs
        self.limitsApplyRate = limitsApplyRate
        self.hasFileOwners = hasFileOwners
    }
}
