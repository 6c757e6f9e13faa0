import CloudPlatform
import LabFormat
import LabSandbox
import ShardCluster
import SimKernel

extension KeySet {
    /// The keys that `SandboxConfiguration` reads and checks. Its module cannot import `YAMLKey`.
    static var sandbox: KeySet {
        let standard = SandboxConfiguration()
        let shards: ValueKind = .either([.count(0...Limits.shards), .list(.mapping(shard), count: 1...Limits.shards)])
        let replicas: [String] = stride(from: 1, through: Limits.replicas, by: 2).map { String($0) }
        let regions: [String] = Region.atlasNames.split(separator: ", ").map { String($0) }
        let keys: [YAMLKey] = [
            YAMLKey("shards", shards, "The number of shards, or a list of them; by default \(standard.shards)."),
            YAMLKey("replicas", .choice(replicas), "The members of each replica set; by default \(standard.replicas)."),
            YAMLKey("tier", .choice(Tier.all.map(\.name)), "The size of the members; by default \(standard.tier)."),
            YAMLKey("region", .choice(regions), "The region of client and routers; by default \(standard.region)."),
            YAMLKey("regions", .list(anyRegion, count: 2...Limits.replicas), "The regions of a replica set's members."),
            YAMLKey("names", .list(shardName, count: 1...Limits.shards), "The names of the shards."),
            YAMLKey("routers", .count(1...Limits.routers), "The number of routers; by default \(standard.routers)."),
            YAMLKey("auth", .flag, "Whether commands need a login."),
            YAMLKey(
                "hosts", hostNames,
                "Hosts without processes, by name or IPv4 address, on which the learner builds a cluster."),
            YAMLKey("prometheus", .flag, "Whether Prometheus scrapes the servers of all services."),
            YAMLKey(
                "filesystemCache", .flag,
                "Whether loads read from disk only what does not fit in memory; by default true."),
            YAMLKey(
                "realisticOplog", .flag,
                "Whether loads fill the oplog, and idle primaries write no-ops; by default true."),
            YAMLKey("fileOwners", .flag, "Whether the service needs a `chown` to use a new data directory."),
            YAMLKey(
                "copySpeed", .count(SandboxConfiguration.copySpeeds),
                "The megabytes per second at which a shard receives a range, or its part of a resharding."),
            YAMLKey(
                "indexBuildRate", .count(SandboxConfiguration.indexBuildRates),
                "The documents per second that a shard scans for `createIndex`."),
            YAMLKey("compose", .either([.text, .list(.text)]), "Compose files, whose MongoDB services become hosts."),
            YAMLKey("files", .either([.text, .list(.text)]), "Other files for command lines, such as scripts."),
            YAMLKey(
                "settle", .pattern("^[0-9]"),
                "The time that passes after a member starts, stops or is reconfigured, such as 15s."),
            YAMLKey("localhost", hostNames, "Other names and IPv4 addresses of the learner's machine."),
        ]
        return KeySet("`sandbox`", keys)
    }

    private static var shard: KeySet {
        KeySet(
            "a shard",
            [
                YAMLKey("name", shardName, "The shard's name.", required: "Add `name: ...`"),
                YAMLKey("region", anyRegion, "The shard's region; by default the sandbox's."),
            ])
    }

    private static var hostNames: ValueKind { .list(.pattern("^[a-z0-9_.-]{1,40}$"), count: 1...Limits.hosts) }

    private static var shardName: ValueKind { .pattern("^[A-Za-z0-9_-]{1,40}$") }

    /// In the spelling of Atlas or of AWS.
    private static var anyRegion: ValueKind {
        .choice(RegionLatency.regions.map(RegionLatency.atlasName) + RegionLatency.regions)
    }
}
