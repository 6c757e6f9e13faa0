package import BSON
package import CloudPlatform
package import PlatformCore
package import PromQL
package import QueryLanguage
package import ShardCluster
package import SimKernel
import TrafficModel

/// A cluster and the platform around it, as one value with one virtual clock.
///
/// An assignment is a snapshot, which is what undo, `fork` and checks use:
///
///     var sandbox = Sandbox(SandboxConfiguration(shards: 2), seed: 1)
///     let before = sandbox
///     _ = sandbox.run(["insert": "orders", "documents": [["_id": 1]]], database: "shop")
///     sandbox = before
///
/// Time advances by the modelled latency of commands and by `wait`. As it does, the events of the cluster and the
/// platform are handled in time order; on a tie the cluster's come first.
package struct Sandbox: Sendable {
    package let configuration: SandboxConfiguration
    package internal(set) var cluster: Cluster
    package internal(set) var platform: Platform
    package var rules: SimulationRules {
        get { platform.rules }
        set { platform.setRules(newValue, cluster: &cluster) }
    }
    /// See `TrafficWorld.fixedNames`.
    package var fixedTraffic: Set<String> {
        get { platform.traffic.fixedNames }
        set { platform.traffic.fixedNames = newValue }
    }
    /// See `Cluster.indexBuildRate`.
    package var indexBuildRate: Int? {
        get { cluster.indexBuildRate }
        set { cluster.indexBuildRate = newValue }
    }
    /// See `Cluster.copyBytesPerSecond`.
    package var copyBytesPerSecond: Int64? {
        get { cluster.copyBytesPerSecond }
        set { cluster.copyBytesPerSecond = newValue }
    }
    /// See `Platform.queryStep`.
    package var queryStep: Micros {
        get { platform.queryStep }
        set { platform.queryStep = newValue }
    }
    /// See `Cluster.configurationParser`.
    package var configurationParser: ConfigurationParser? {
        get { cluster.configurationParser }
        set { cluster.configurationParser = newValue }
    }
    /// See `Cluster.hidesFaults`.
    package var hidesFaults: Bool {
        get { cluster.hidesFaults }
        set { cluster.hidesFaults = newValue }
    }
    package var shellRequests: ShellRequests {
        get { cluster.shellRequests }
        set { cluster.shellRequests = newValue }
    }
    package var writeLog: WriteLog {
        _read { yield cluster.writeLog }
        _modify { yield &cluster.writeLog }
    }
    /// Only scenes read this, so it is not part of any hash.
    package var lastRace: RaceReport?
    /// Likewise.
    package var lastMeasuredRequest: MeasuredRequest?
    /// The text of each of a lab's result files before a learner wrote it; nil if they created it.
    package var originalFiles: [String: String?] = [:]
    package var accessLog: AccessLog? {
        get { cluster.accessLog }
        set { cluster.accessLog = newValue }
    }
    /// False for the copy on which a check runs, whose reads do not wait for the backlog of queries.
    package var waitsBehindLoads = true
    package private(set) var now: Micros = 0
    /// The virtual time at which the sandbox was created.
    package let start: Micros
    var memory = MemoryUse()
    /// The commands of external clients that have no answer yet, the oldest first.
    var parked: [ParkedCommand] = []

    /// All randomness comes from the seed.
    ///
    /// - Parameter sharded: false for the first shard as a plain replica set, without routers and config servers.
    package init(_ configuration: SandboxConfiguration, seed: UInt64, at start: Micros = 0, sharded: Bool = true) {
        self.configuration = configuration
        self.start = start
        now = start
        var generator = Generator(seed: seed)
        let tier = Tier.named(configuration.tier) ?? .standard
        let region = Region(atlas: configuration.region) ?? .standard
        cluster = Cluster(
            Topology(
                shards: configuration.shardNames, replicas: configuration.replicas, routers: configuration.routers,
                tier: tier.name, region: region.atlasName, memberRegions: configuration.regions ?? [],
                shardRegions: configuration.shardRegions, sharded: sharded,
                authorization: configuration.authorization, hosts: configuration.hosts,
                keepsFileSizes: configuration.models.keepsFileSizes,
                hasRealisticOplog: configuration.models.hasRealisticOplog,
                hasOplogDiffs: configuration.models.hasOplogDiffs,
                limitsApplyRate: configuration.models.limitsApplyRate,
                hasFileOwners: configuration.models.hasFileOwners),
            generator: generator.split(), at: start)
        cluster.indexBuildRate = configuration.indexBuildRate
        cluster.copyBytesPerSecond = configuration.copySpeed.map { Int64($0) << 20 }
        cluster.nameLocalhost(configuration.localhostNames)
        platform = Platform(
            PlatformConfiguration(
                tier: tier, region: region, replicas: configuration.replicas, routers: configuration.routers,
                hasCluster: configuration.shards > 0 || !configuration.hosts.isEmpty, models: configuration.models),
            generator: generator.split(), at: start)
    }

    /// A copy to draw, which has the effects of injected faults but not the faults themselves.
    package var symptoms: Sandbox {
        var copy: Sandbox = self
        copy.cluster.forgetFaults()
        copy.platform.traffic.forgetSlowdowns()
        return copy
    }

    /// The violated invariants of the cluster and the platform. No document is read.
    package var violations: [String] {
        guard cluster.injectedBugs.isEmpty else { return [] }
        return cluster.violations + cluster.chunkViolations + platform.violations
    }

    package mutating func useNarrowRisks() { cluster.useNarrowRisks() }

    package var riskCauses: [RiskCause] { platform.riskCauses(in: cluster) }
    /// The part of `riskCauses` that is cheap enough to list after every input.
    package var outageCauses: [RiskCause] { platform.outageCauses(in: cluster) }

    /// Milliseconds since 1970.
    package var date: Int64 { VirtualDate.ms(now) }

    /// Runs a database command and moves virtual time to its reply.
    ///
    /// - Parameters:
    ///   - node: Host and port; the first router by default.
    ///   - interval: how often `look` is called while the reply is awaited, the first time at `first`.
    /// - Returns: The reply, which always has `ok`.
    package mutating func run(
        _ command: BSONDocument, database: String, on node: String? = nil, every interval: Micros = .max,
        from first: Micros = .max, _ look: (inout Sandbox) -> Void = { _ in }
    ) -> BSONDocument {
        guard platform.hasCluster else { return CommandError.noCluster.reply }
        do throws(CommandError) {
            try checkTime()
            try checkMemory(for: command)
            WorkMeter.current?.freeBytes = memoryForCommand
            platform.describeLoads(to: &cluster, for: command, waits: waitsBehindLoads)
            defer { platform.updateQueries(after: command, &cluster) }
            switch cluster.begin(command, database: database, on: try address(of: node), as: .shell) {
            case .reply(let reply, let latency):
                advance(to: now + latency)
                return command.firstKey == "serverStatus" ? withConnections(reply) : reply
            case .waiting(let operation):
                return try awaitReply(of: operation, every: interval, from: first, look)
            }
        } catch {
            return error.reply
        }
    }

    /// Aborts or commits a resharding, as a command has done on a copy of the sandbox.
    package mutating func apply(_ request: Resharding.Request) { cluster.apply(request) }

    /// See `Cluster.weigh`. Disks that grow automatically do so at once.
    package mutating func weigh(_ name: Namespace, as sizeBytes: Int64) throws(CommandError) {
        try cluster.weigh(name, as: sizeBytes)
        platform.observeDisks(cluster)
    }

    /// The most that the disk of a shard's primary has held.
    package func peakDiskBytes(of shard: ShardID) -> Int64 { platform.peakDiskBytes(of: shard, in: cluster) }

    /// Labels a session in the sequence diagram.
    package mutating func nameSession(_ id: BSONBinary, _ name: String) { cluster.nameSession(id, name) }

    /// Sets what the scene of Prometheus draws.
    package mutating func show(_ graph: Graph?) { platform.traffic.recording?.value.graph = graph }

    /// A random nonce for SCRAM.
    mutating func drawNonce() -> String { cluster.nonce() }

    private func address(of name: String?) throws(CommandError) -> NodeAddress? {
        guard let name else { return nil }
        guard let address = cluster.address(of: name) else {
            throw .hostUnreachable("The cluster has no node named \(name).")
        }
        return address
    }

    /// Calls a method of the platform's namespaces, such as "load.start", or of "faults".
    package mutating func call(_ method: String, _ arguments: [BSONValue]) throws(CommandError) -> BSONValue {
        if method.hasPrefix("faults.") {
            if let reply = try faultOfServers(method, arguments) { return reply }
            do throws(CommandError) {
                guard platform.hasCluster else { throw .noCluster }
                return try fault(method, arguments)
            } catch {
                throw redirection(of: method, with: arguments) ?? error
            }
        }
        if method.hasPrefix("servers.") { return try server(method, arguments) }
        let reply = try platform.call(method, arguments, cluster: &cluster)
        if method == "regions.partition" || method == "regions.heal" { followRegionPartitions() }
        return reply
    }

    /// Handles all events up to and including `time`, or up to the one that exhausts the input's `WorkMeter`.
    mutating func advance(to time: Micros, sampler: WaitSampler? = nil, afterEvent: () -> Void = {}) {
        let meter = WorkMeter.current
        var end = time
        while let next = nextEventTime, next <= end {
            if let sampler, sampler.nextTime < next { sampler.sample(self, through: next - 1) }
            step(to: next)
            meter?.spend(Self.eventUnits)
            if let meter, meter.isExhausted { end = next }
            afterEvent()
        }
        if let sampler, sampler.nextTime <= end { sampler.sample(self, through: end) }
        cluster.advance(to: end)
        platform.advance(to: end, cluster: &cluster)
        now = max(now, end)
    }

    /// The work of an event, without the documents that it reads or writes.
    private static let eventUnits = 4

    package var nextEventTime: Micros? {
        switch (cluster.nextEventTime, platform.nextEventTime) {
        case (let own?, let other?): min(own, other)
        case (let own, let other): own ?? other
        }
    }

    private mutating func step(to time: Micros) {
        if let own = cluster.nextEventTime, own <= time {
            cluster.advance(to: own)
        } else {
            platform.advance(to: time, cluster: &cluster)
        }
    }

    mutating func awaitReply(
        of operation: OperationID, every interval: Micros, from first: Micros, _ look: (inout Sandbox) -> Void
    ) throws(CommandError) -> BSONDocument {
        let deadline = now + Limits.command
        var pause = first
        while true {
            if let (reply, latency) = cluster.poll(operation) {
                advance(to: now + latency)
                return reply
            }
            guard platform.hasCluster else { throw .noCluster }
            if WorkMeter.isExhausted { throw .workLimitExceeded }
            guard let next = nextEventTime, next <= deadline else {
                throw .maxTimeMSExpired("The command did not finish within a day of virtual time.")
            }
            if pause < next {
                advance(to: pause)
                look(&self)
                pause = max(now, pause + interval)
            } else {
                advance(to: next)
            }
        }
    }

    /// Adds the connections of the platform's pools and loads to a reply of serverStatus.
    func withConnections(_ status: BSONDocument) -> BSONDocument {
        guard let host = status["host"]?.string else { return status }
        let connections = platform.connections(to: host, ofLoads: cluster.loadConnections(to: host))
        var reply = BSONDocument()
        for (key, value) in status {
            reply.append(key, value)
            if key == "localTime" { reply.append("connections", .document(connections)) }
        }
        return reply
    }
}
