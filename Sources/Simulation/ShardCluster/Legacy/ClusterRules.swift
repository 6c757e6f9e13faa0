/// The rules of the cluster that a replay of older work turns off, because a released sample needs it.
package struct ClusterRules: Sendable, Hashable {
    /// The behaviour number under which the current input was recorded.
    private let behaviour: Int

    package init(behaviour: Int = .max) { self.behaviour = behaviour }

    /// Whether a write that waits for replication also takes the time to reach a primary in another region.
    /// Sample: 0.2.0, typed/elastic-multi-region.
    package var countsTripToPrimary: Bool { behaviour >= 17 }
    /// Whether `--fork` needs `--logpath` or `--syslog`. Sample: 0.9.0, hosts/fork-without-log.
    var forkNeedsLog: Bool { behaviour >= 19 }
    /// Whether a router refuses a shard that was restarted without `--shardsvr`. Sample: 0.9.0, hosts/no-shardsvr.
    var requiresShardServers: Bool { behaviour >= 19 }
    /// Whether a member that fell off the oplog stays stale when it is added again, until its data directory is emptied.
    /// Sample: 0.9.0, hosts/stale-member.
    var keepsStaleFiles: Bool { behaviour >= 19 }
}
