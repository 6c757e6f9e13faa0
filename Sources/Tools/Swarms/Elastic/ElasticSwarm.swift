import BSON
import CloudPlatform
import DatabaseModel
import ElasticModel
import QueryLanguage
import ShardCluster
import SimKernel
import TrafficModel

/// Random traffic, scaling, rebalancing, pools, queries, a database and faults on one platform, with its invariants checked after
/// every step.
///
/// A seed decides everything: services, balancers, clients, scalers and nodes, and what happens to them when. All calls
/// go through `Platform.call`, as a learner's commands do. At the end the faults stop and the platform must settle.
package struct ElasticSwarm {
    /// How long faults occur.
    static let span: Micros = .minutes(10)
    /// How long the platform may take to settle after them.
    static let settling: Micros = .minutes(30)

    var platform: Platform
    var cluster: Cluster
    var generator: Generator
    var report: ElasticReport
    var services: [Service] = []
    var clients: [String] = []
    var scalers: [String] = []
    /// The counter for node names.
    var addedNodes = 0
    /// Keys stored so far.
    var keys: Int64 = 0
    var owners = OwnerLedger()
    var hasInjected = false
    /// A separate generator for pools and databases, so that they do not change a seed's services and nodes.
    var chance: Generator
    var pools: [String] = []
    /// The counter for the names of pool workloads.
    var poolRuns = 0
    var hasDatabase: Bool
    /// Whether the database's commits wait for all standbys.
    var keepsAcknowledged = false
    /// The sequence numbers of the writes that have been acknowledged.
    var acknowledgedWrites: Set<Int> = []
    var fence: FencedPrimary?
    /// A separate generator for calls between services.
    var callChance: Generator
    var calls: [String] = []
    /// A separate generator for queries.
    var queryChance: Generator

    /// The names of a service, its balancer and its servers.
    struct Service: Sendable {
        let name: String
        let balancer: String
        /// As of the last `updateServers()`.
        var servers: [String] = []
    }

    /// - Parameter injectedBugs: The bugs that it should find.
    package static func run(seed: UInt64, injectedBugs: Set<InjectedElasticBug> = []) -> ElasticReport {
        var swarm = ElasticSwarm(seed: seed, injectedBugs: injectedBugs)
        swarm.prepare()
        swarm.makeQueries()
        let end = swarm.platform.now + span
        while swarm.platform.now < end, swarm.report.violations.isEmpty {
            swarm.act()
            swarm.joinBySeed()
            swarm.actOnCalls()
            swarm.actOnPools()
            swarm.actOnQueries()
            swarm.actOnDatabase()
            swarm.pass(.milliseconds(swarm.generator.int(in: 200...6_000)))
        }
        if swarm.report.violations.isEmpty { swarm.settle() }
        return swarm.finished()
    }

    private init(seed: UInt64, injectedBugs: Set<InjectedElasticBug>) {
        generator = Generator(seed: seed)
        chance = Generator(seed: ~seed)
        callChance = Generator(seed: seed ^ 0xCA11 << 32)
        queryChance = Generator(seed: seed ^ 0xF1D << 32)
        let hasPools = chance.below(2) == 0
        hasDatabase = chance.below(2) == 0
        cluster = Cluster(Topology(shards: hasPools ? ["shard-01", "shard-02"] : []), generator: generator.split())
        platform = Platform(
            PlatformConfiguration(tier: .standard, region: .standard, replicas: 3, routers: 1, hasCluster: hasPools),
            generator: generator.split())
        report = ElasticReport(seed: seed, injectedBugs: injectedBugs)
    }

    /// Advances the platform and checks its invariants.
    mutating func pass(_ span: Micros) {
        let end = platform.now + span
        let step: Micros = hasDatabase ? ReplicatedDatabase.tick : .seconds(1 as Int64)
        while platform.now < end {
            platform.advance(to: min(end, platform.now + step), cluster: &cluster)
            injectBugs()
            checkFence()
        }
        check()
    }

    /// Calls a platform method, as a learner's command does.
    ///
    /// - Returns: Nil if the call was refused; then it must not have changed anything.
    @discardableResult
    mutating func call(_ method: String, _ arguments: BSONValue...) -> BSONValue? {
        let before = platform.contentsHash()
        do throws(CommandError) {
            return try platform.call(method, arguments, cluster: &cluster)
        } catch {
            report.refusals += 1
            if platform.contentsHash() != before {
                report.violations.append("\(method) was refused (\(error.message)) and has changed something")
            }
            return nil
        }
    }

    private mutating func finished() -> ElasticReport {
        for client in platform.traffic.clients {
            report.requests += client.issued
            report.answered += client.answered
        }
        report.decisions = platform.elastic.scaling.scalers.reduce(0) { $0 + $1.actionHistory.count }
        report.moves = platform.elastic.rebalancing.totalMoved
        report.time = platform.now
        var hash = TraceHash()
        hash.combine(platform.trace.value)
        hash.combine(platform.stateHash())
        report.traceHash = hash.value
        return report
    }
}

/// A bug that tests inject, to show that the elastic swarm detects bugs of that kind.
package enum InjectedElasticBug: String, Sendable, Hashable, CaseIterable {
    /// A draining server still receives requests.
    case drainedServes
    /// A scaler decides within its cooldown.
    case noCooldown
    /// A partition is assigned to another node while its owner still serves it.
    case twoOwners
    /// A request that waits too long for a connection never gets an answer.
    case requestForgotten
    /// A pool opens one connection more than its maximum.
    case poolOverfilled
    /// A commit is acknowledged before its standbys have it.
    case commitUnconfirmed
    /// A replica has writes that its primary lacks.
    case replicaAhead
    /// A fenced primary still accepts writes.
    case fenceIgnored
}
