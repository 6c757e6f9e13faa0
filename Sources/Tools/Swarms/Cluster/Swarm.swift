import BSON
package import ShardCluster
package import SimKernel

/// A cluster under clients, administrators and faults that a seed chooses, checked against what its clients were told.
///
/// Time advances from event to event. Cheap invariants are checked after each event, all of them every ten virtual
/// seconds and at the end, when the faults have stopped and the cluster must recover.
package struct Swarm: Sendable {
    /// At least this many operations are sent.
    package static let operations = 5_000
    package static let span: Micros = .minutes(10)
    /// The run ends at this time, even if faults kept the clients from sending all operations.
    static let maximumSpan: Micros = .minutes(20)
    static let checkInterval: Micros = .seconds(10)

    static let database = "swarm"
    static let registers = Namespace(database, "registers")
    static let counters = Namespace(database, "counters")
    static let items = Namespace(database, "items")
    static let accounts = Namespace(database, "accounts")

    let plan: SwarmPlan
    let parts: Set<SwarmPart>
    var cluster: Cluster
    var chance: Generator
    var clients: [SwarmClient] = []
    var model = SwarmModel()
    var monitor = SwarmMonitor()
    var report: SwarmReport
    /// Administrators' commands in progress.
    var adminOperations: [OperationID] = []
    var nextFault: Micros = .max
    var nextAdminOperation: Micros = .max
    var nextCheck: Micros = .max

    init(seed: UInt64, injectedBugs: Set<InjectedBug>, topology: Topology?, parts: Set<SwarmPart>) {
        self.parts = parts
        var chance = Generator(seed: seed)
        plan = SwarmPlan(&chance, topology: topology)
        cluster = Cluster(plan.topology, generator: chance.split())
        cluster.injectedBugs = injectedBugs
        report = SwarmReport(seed: seed, injectedBugs: injectedBugs, parts: parts)
        report.topology = plan.text
        self.chance = chance
    }

    /// Runs one seed, which also decides the topology unless it is given. Stops at the first violation.
    package static func run(
        seed: UInt64, injectedBugs: Set<InjectedBug> = [], topology: Topology? = nil,
        parts: Set<SwarmPart> = SwarmPart.all
    ) -> SwarmReport {
        var swarm = Swarm(seed: seed, injectedBugs: injectedBugs, topology: topology, parts: parts)
        swarm.prepare()
        while swarm.isRunning, swarm.report.violations.isEmpty { swarm.step() }
        if swarm.report.violations.isEmpty { swarm.heal() }
        if swarm.report.violations.isEmpty { swarm.checkFinalState() }
        swarm.completeReport()
        return swarm.report
    }

    private var isRunning: Bool {
        cluster.now < Self.span || (report.operations < Self.operations && cluster.now < Self.maximumSpan)
    }

    /// Handles the cluster's next event, or does the next thing that the swarm has planned.
    mutating func step() {
        let due = nextDue
        if let event = cluster.nextEventTime, event <= due {
            cluster.advance(to: event)
            collectReplies()
            report.events += 1
        } else {
            cluster.advance(to: due)
            act()
        }
        note(monitor.check(cluster))
    }

    var nextDue: Micros {
        clients.reduce(min(nextFault, nextAdminOperation, nextCheck)) { min($0, $1.readyAt) }
    }

    private mutating func act() {
        let now = cluster.now
        if nextCheck <= now {
            nextCheck = now + Self.checkInterval
            checkAll()
        }
        if nextFault <= now { beginFault() }
        if nextAdminOperation <= now { runAdminOperation() }
        for client in clients.indices where clients[client].readyAt <= now { serve(client) }
    }

    mutating func note(_ faults: [String]) {
        guard !faults.isEmpty, report.violations.isEmpty else { return }
        report.violations = faults.map { "\($0), at \(cluster.now / 1_000) ms" }
    }

    private mutating func completeReport() {
        report.time = cluster.now
        report.elections = cluster.timeline.entries.count { if case .electionWon = $0.kind { true } else { false } }
        report.rollbacks = cluster.timeline.entries.count { if case .rollback = $0.kind { true } else { false } }
        report.migrations = cluster.migrations.history.reduce(0) { $0 + ($1.outcome == .committed ? 1 : 0) }
        var hash = cluster.trace
        hash.combine(cluster.stateHash())
        hash.combine(Int64(report.operations))
        hash.combine(Int64(report.acknowledged))
        report.traceHash = hash.value
    }
}

/// The parameters that a seed decides at the start: the topology, and the rates of faults and operations.
struct SwarmPlan: Sendable {
    let topology: Topology
    let clients: Int
    /// The mean intervals between faults and between admin commands, in microseconds.
    let faultGap: Double
    let adminOperationGap: Double
    /// The percentages of jobs that are reads and transfers.
    let reads: UInt64
    let transfers: UInt64
    /// Mean pause of a client whose writes are batches, in microseconds.
    let thinkTime: Double

    init(_ chance: inout Generator, topology given: Topology?) {
        let shards = Int(chance.below(4)) + 1
        let members = chance.below(4) == 0 ? 5 : 3
        let drawn = Topology(
            shards: (1...shards).map { "shard-0\($0)" }, replicas: members, routers: Int(chance.below(3)) + 1)
        topology = given ?? drawn
        clients = 12
        faultGap = Double(10 + chance.below(50)) * 1e6
        adminOperationGap = Double(8 + chance.below(30)) * 1e6
        reads = 20 + chance.below(30)
        transfers = 4 + chance.below(8)
        // A read is one operation, a transfer two, a write 6.2 on average; single ones come every 1.4 s.
        let operations = Double(reads) + 2 * Double(transfers) + 6.2 * Double(100 - reads - transfers)
        thinkTime = 1_400_000 * operations / 100 - 100_000
    }

    var text: String {
        "\(topology.shards.count) shards of \(topology.replicas), \(topology.routers) routers"
    }
}
