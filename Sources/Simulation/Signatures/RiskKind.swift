/// What `risks()` looks for, the worst first. Checks can depend on the thresholds, so these are part of the behaviour.
package enum RiskKind: String, Sendable, CaseIterable {
    case singleCopy = "single-copy"
    case weakWriteConcern = "weak-write-concern"
    case forcedReconfig = "forced-reconfig"
    case outage
    case noFailover = "no-failover"
    case memberDown = "member-down"
    case lockedOut = "locked-out"
    case openAccess = "open-access"
    case emptyKeyField = "empty-key-field"
    case risingKey = "rising-key"
    case droppedIndex = "dropped-index"
    case balancerOff = "balancer-off"
    case scatterGather = "scatter-gather"
    case noHeadroom = "no-headroom"
    case reshardUnderLoad = "reshard-under-load"
    case retryAmplification = "retry-amplification"
    case noTimeout = "no-timeout"
    case noHealthCheck = "no-health-check"
    case fragileHealthCheck = "fragile-health-check"
    case scalerAtLimit = "scaler-at-limit"
    case diagnosticsOn = "diagnostics-on"

    /// The kinds that are not trade-offs, and that every lab rejects.
    package static let harms: [RiskKind] = [
        .singleCopy, .forcedReconfig, .outage, .noFailover, .memberDown, .lockedOut, .openAccess, .emptyKeyField,
        .droppedIndex, .balancerOff, .diagnosticsOn,
    ]

    package static let maxBusyPercent: Int = 85
    package static let maxReshardingBusyPercent: Int = 80
    package static let maxOutageSeconds: Int = 60
    package static let maxAttempts: Int = 9
    package static let maxRemovalMinutes: Int = 5
    package static let maxTimeoutRatio: Int = 10
    package static let maxScanGrowth: Int = 10
    package static let minSlowMs: Int = 2

    package struct Definition: Sendable {
        package let condition: String
        /// The harm, and what to do instead. It follows the learner's figures in a message.
        package let advice: String
        /// The URL of a manual's page on the subject.
        package let source: String
    }

    private static let manual: String = "https://www.mongodb.com/docs/manual/"

    package var definition: Definition {
        switch self {
        case .singleCopy:
            Definition(
                condition:
                    "a set of three or more data-bearing voters was reduced to one by removing or resyncing members",
                advice: "One failure then stops the set, and can lose acknowledged writes. "
                    + "Replace one member at a time, and let it catch up.",
                source: Self.manual + "tutorial/perform-maintenance-on-replica-set-members/")
        case .weakWriteConcern:
            Definition(
                condition: "a `w` below the majority is the default, or is used by a running load or a single write",
                advice: "A failover can lose such writes without an error. Use w: \"majority\" for data that matters.",
                source: Self.manual + "core/replica-set-rollbacks/")
        case .forcedReconfig:
            Definition(
                condition: "a set that had a primary was reconfigured with `force`",
                advice: "That skips the safety checks, and can roll back majority writes. "
                    + "Use force only after a majority of the members is lost.",
                source: Self.manual + "tutorial/reconfigure-replica-set-with-unavailable-members/")
        case .outage:
            Definition(
                condition: "a shard had no primary for over \(Self.maxOutageSeconds) s, while a load was writing to it",
                advice: "A driver waits only 30 s for a primary, and then the write fails. "
                    + "Keep a majority of the members running, and one of them electable.",
                source: Self.manual + "core/replica-set-elections/")
        case .noFailover:
            Definition(
                condition:
                    "a set that has or had three members would stop acknowledging majority writes if one host failed",
                advice: "Keep three voters with data running on separate hosts, and at least two of them electable.",
                source: Self.manual + "core/replica-set-architectures/")
        case .memberDown:
            Definition(
                condition: "a member of a set of two or more is down, and does not come back by itself",
                advice: "The set has one copy fewer, and another failure may stop it. Start the member again.",
                source: Self.manual + "tutorial/perform-maintenance-on-replica-set-members/")
        case .lockedOut:
            Definition(
                condition: "a set needs logins and has users, but none can create users",
                advice: "The first user ends the localhost exception, so give it a role such as userAdminAnyDatabase.",
                source: Self.manual + "core/localhost-exception/")
        case .openAccess:
            Definition(
                condition: "an access list or a security group admits `0.0.0.0/0`, except for HTTP, HTTPS and ICMP",
                advice: "Anyone on the internet can try to log in. Allow only the addresses that need access.",
                source: "https://www.mongodb.com/docs/atlas/security/ip-access-list/")
        case .emptyKeyField:
            Definition(
                condition: "no stored document has one of the shard key's fields",
                advice: "A missing field counts as null, so it cannot help to split a range. "
                    + "Choose a field with many different values.",
                source: Self.manual + "core/sharding-set-missing-shard-key-fields/")
        case .risingKey:
            Definition(
                condition: "the newest documents of a collection under load have adjacent shard keys",
                advice: "One shard then takes nearly all inserts, however many you add. "
                    + "Hash the field, or put a field with many active values before it.",
                source: Self.manual + "core/sharding-choose-a-shard-key/")
        case .droppedIndex:
            Definition(
                condition:
                    "a running query lost its index, and failed or examined over \(Self.maxScanGrowth) times as much",
                advice: "An index build can take hours. Check $indexStats first, "
                    + "and keep an index until its replacement is ready.",
                source: Self.manual + "core/indexes/drop-index/")
        case .balancerOff:
            Definition(
                condition: "balancing is off",
                advice:
                    "Its data stays where it is. Turn balancing back on, with a window if migrations slow you down.",
                source: Self.manual + "tutorial/manage-sharded-cluster-balancer/")
        case .scatterGather:
            Definition(
                condition: "a load's query asked one shard before a resharding, and now asks all",
                advice: "It waits for the slowest shard, and fails if any is down. "
                    + "Start the shard key with a field that frequent queries match exactly.",
                source: Self.manual + "core/sharded-cluster-query-router/")
        case .noHeadroom:
            Definition(
                condition: "a shard was over \(Self.maxBusyPercent) % busy in the last minute, "
                    + "or a service with several servers cannot spare one",
                advice: "Requests queue up once demand exceeds capacity. Keep a reserve for peaks and failures.",
                source: "https://sre.google/sre-book/addressing-cascading-failures/")
        case .reshardUnderLoad:
            Definition(
                condition: "a resharding began while a shard was over \(Self.maxReshardingBusyPercent) % busy",
                advice: "Copying the collection adds to that load. "
                    + "Get the CPU below \(Self.maxReshardingBusyPercent) % first.",
                source: Self.manual + "core/sharding-reshard-a-collection/")
        case .retryAmplification:
            Definition(
                condition: "one request can become over \(Self.maxAttempts) attempts, without a budget or breaker",
                advice: "That load arrives when the service is already failing. "
                    + "Retry a few times in one layer, or add a retry budget.",
                source: "https://sre.google/sre-book/addressing-cascading-failures/")
        case .noTimeout:
            Definition(
                condition: "a synchronous call can wait over \(Self.maxTimeoutRatio) times as long as its clients",
                advice: "If its target hangs, workers stay blocked for clients that have left. "
                    + "Give the call a timeout below the clients'.",
                source: "https://sre.google/sre-book/addressing-cascading-failures/")
        case .noHealthCheck:
            Definition(
                condition: "a balancer with several servers has neither a health check nor ejection",
                advice: "A dead server would keep getting requests. Add a health check.",
                source: "https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/health_checking")
        case .fragileHealthCheck:
            Definition(
                condition: "a health check's timeout is below the service time, "
                    + "or one failure removes a server for over \(Self.maxRemovalMinutes) minutes",
                advice: "A healthy server that is briefly slow drops out, and the others get its load. "
                    + "Allow for slow answers, and require several failures.",
                source: "https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/outlier")
        case .scalerAtLimit:
            Definition(
                condition: "a scaler reached its maximum, or may shrink a service or the nodes to one",
                advice: "Keep at least two instances, so that one can fail, and a maximum above the highest peak.",
                source: "https://learn.microsoft.com/azure/azure-monitor/autoscale/autoscale-best-practices")
        case .diagnosticsOn:
            Definition(
                condition: "the profiler is at level 2, or `slowms` below \(Self.minSlowMs)",
                advice: "Recording every operation slows a real server down, and buries the slow ones. "
                    + "Restore the setting when you are done.",
                source: Self.manual + "tutorial/manage-the-database-profiler/")
        }
    }
}
