import BSON
package import SimKernel

/// A sharded cluster in virtual time: routers, config servers, shards, their data and scheduled events.
///
/// It is a value, so that an assignment is a snapshot: undo, forks and checks on a copy need no other mechanism. Time passes
/// only in `advance(to:)`, and all randomness comes from `generator`.
///
/// ```swift
/// var cluster = Cluster(Topology(shards: ["shard-01", "shard-02"]), generator: Generator(seed: 1))
/// let before = cluster
/// let progress = cluster.begin(["removeShard": "shard-02"], database: "admin")
/// cluster.advance(to: .seconds(60))
/// cluster = before  // nothing has happened
/// ```
package struct Cluster: Sendable {
    private let indirectPassing = IndirectPassing()
    package internal(set) var topology: Topology
    package internal(set) var now: Micros
    /// Digest of every event and command.
    package internal(set) var trace = TraceHash()
    package internal(set) var catalog: Catalog
    /// Every shard, including removed ones, indexed by slot.
    package internal(set) var shards: [Shard] = []
    package internal(set) var routers: [Router] = []
    package internal(set) var configServers: ReplicaSet
    package internal(set) var balancer = Balancer()
    package internal(set) var migrations = MigrationRegistry()
    package internal(set) var network = Network()
    package internal(set) var timeline = Timeline()
    /// The running resharding operation. Like the server, the cluster allows only one at a time.
    package internal(set) var resharding: Resharding?
    /// Lets `meanwhile` repeat on the cluster what its second function has asked of a copy.
    package internal(set) var lastReshardingRequest: Resharding.Request?

    /// The current rolling update or the last one.
    package internal(set) var tierUpdate: TierUpdate?

    var events = EventQueue<ClusterEvent>()
    var generator: Generator
    var clock: LogicalClock
    package var operations = OperationTable()
    var bulkRoutes = BulkRoutes()
    package var shellRequests = ShellRequests()
    package var writeLog = WriteLog()
    var cursors = CursorTable()
    var awaitedBatches = AwaitedBatches()
    /// For change streams: the changes of the catalog that are in no shard's oplog.
    var catalogChanges = Oplog()
    var electionLog = ElectionLog()
    package internal(set) var riskHistory: RiskHistory = RiskHistory()
    /// Databases with a movePrimary in progress.
    var movingPrimaries: [MovingPrimary] = []
    var running = RunningCommand()
    package internal(set) var transactions = TransactionTable()
    var snapshotReads = SnapshotReads()
    var failPoints: [FailPoint] = []
    var sessionCache = SessionCache()
    var querySamplers = NamespaceMap<QuerySampler>()
    var processes = ProcessSettings()
    var operationCounters = OperationCounters()
    var logs: ProcessLogs = ProcessLogs()
    /// Set only while a measured command runs.
    package var accessLog: AccessLog?
    package var loadActivity = LoadActivity()
    /// The members' disks. The platform owns them, and sets this before a dbStats.
    package var diskReadings: [NodeAddress: (usedBytes: Int64, totalBytes: Int64)] = [:]
    var indexUses = NamespaceMap<[IndexUse]>()
    /// When commands that wait for the config servers are retried.
    var nextConfigPoll: Micros = 0
    /// The first member that the last command used, if it had a read preference or a concern.
    package internal(set) var lastContactedMember: NodeID?
    /// The other members that it read from.
    package internal(set) var otherContactedMembers: [NodeID] = []
    /// The number of shards whose replica set is disturbed (simulated event by event; see `disturb`).
    package internal(set) var disturbedSets = 0
    /// Waiting commands are being retried; see `retryWaitingCommands`.
    var isRetryingCommands = false
    var shardsToRetry: [ShardID] = []
    /// Processes that the learner has started.
    package internal(set) var servers: ServerRegistry
    /// Without one, as in a sandbox that no shell has used, a configuration file is read line by line.
    package var configurationParser: ConfigurationParser?
    var seat: ShellSeat = ShellSeat()
    /// Increases whenever a process is started, or a member is stopped, reconfigured or asked to step down.
    package internal(set) var membershipChanges: Int = 0
    /// The databases of replica sets that are not shards yet.
    var independentCatalogs: [ShardID: Catalog] = [:]
    var nextOrphanID: UInt32 = 1
    var users = UserDirectory()
    var clients = ClientTable()
    var nextResharding: UInt32 = 1
    var joinCount = 0
    var nextExpiryPass: Micros?
    /// Whether a collection or view was ever created with a collation. Until then commands do not look one up.
    var hasDefaultCollations = false
    /// The size of all writes so far, from which the growth of the stored data can be estimated.
    package internal(set) var writtenBytes: Int64 = 0
    package var rules = ClusterRules()
    /// Tests turn this off, to compare computed reads with scans on the same plans.
    var computesBulkReads: Bool = true
    /// Set while `shardCollection(_:hashing:chunks:)` runs.
    var requestedChunkCount: Int?
    /// Whether injected faults are left out of the timeline and of summaries, so that only their effects show.
    package var hidesFaults = false
    /// The documents per second that each shard scans for new indexes; nil if createIndexes takes effect at once.
    package var indexBuildRate: Int?
    /// The speed at which a shard receives data; nil for the rates of `MigrationTimes`.
    package var copyBytesPerSecond: Int64?
    /// Only set by tests.
    package var injectedBugs: Set<InjectedBug> = []

    package init(_ topology: Topology, generator: Generator, at start: Micros = 0) {
        self.topology = topology
        self.generator = generator
        servers = ServerRegistry(hosts: topology.hosts)
        now = start
        clock = LogicalClock(maker: self.generator.next())
        let first = OpTime(timestamp: clock.tick(at: start), term: 1)
        catalog = Catalog(clusterID: clock.objectID(at: start))
        configServers = ReplicaSet(
            name: "config", tier: topology.tier, memberCount: topology.configServers, port: HostNames.configPort,
            id: clock.objectID(at: start), at: start, first: first)
        configServers.assignRegions(topology.memberRegions)
        routers = (0..<max(1, topology.routers)).map { Router(host: HostNames.router($0), startedAt: start) }
        if servers.isInUse {
            routers = []
            configServers = ReplicaSet(uninitiated: configServers.id, tier: topology.tier)
        }
        for name in topology.shards { join(makeReplicaSet(named: name), at: start) }
        disturbIfMultiRegion(.config)
        events.schedule(.balancerRound, at: start + BalancerTimes.idle)
        if topology.hasRealisticOplog { events.schedule(.periodicNoop, at: start) }
        balancer.autoMergedAt = start
        events.schedule(.autoMergeRound, at: start + span(.autoMergerIntervalSecs, of: .config))
    }

    package var nextEventTime: Micros? { events.nextTime }

    /// Handles all events up to `time` in order, and sets the clock to it.
    package mutating func advance(to time: Micros) {
        while let next = events.nextTime, next <= time, let (due, event) = events.pop() {
            now = max(now, due)
            trace.combine(now)
            trace.combine(event.traceWord)
            handle(event)
            if !awaitedBatches.isEmpty { answerAwaitedBatches() }
        }
        now = max(now, time)
        // Loads write without running commands, so check for new data here too.
        if !awaitedBatches.isEmpty { answerAwaitedBatches() }
    }

    private mutating func handle(_ event: ClusterEvent) {
        switch event {
        case .balancerRound: runBalancerRound()
        case .migrationPhaseEnds(let migration): endPhase(of: migration)
        case .rangeDeletionDue(let shard, let range): deleteOrphans(range, on: shard)
        case .replicaSetReady(let operation): finishAddShard(operation)
        case .movePrimaryCopied(let operation): continueMovePrimary(operation)
        case .autoMergeRound: runAutoMerger()
        case .periodicNoop: recordPeriodicNoops()
        case .expiryPass: runExpiryPass()
        case .indexBuilt(let operation): finishIndexBuild(operation)
        case .tierUpdate: runTierUpdate()
        case .election(let event): handle(event)
        case .configServerPoll(let index, let pid): pollConfigServers(Int(index), pid: Int(pid))
        case .serverTimer(let index, let pid): serverTimerFired(Int(index), pid: Int(pid))
        case .transactionStep(let serial): stepTransaction(serial)
        case .transactionExpires(let serial): expireTransaction(serial)
        case .blockedRetry:
            retryAfterTransaction()
            retryAfterCriticalSection()
            retryConfigCommands()
        case .commandDeadline(let operation): endCommand(operation)
        case .reshardingPhaseEnds(let number): endReshardingPhase(number)
        case .blockedCommandExpires(let operation): expireBlocked(operation)
        case .replication(let event): handle(event)
        }
    }
}
