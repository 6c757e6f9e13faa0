package import PlatformCore
package import SimKernel

/// Nodes with their partitions, the rebalancer, the manager that puts a load on them, and the scalers.
package struct ElasticStore: Subsystem, Sendable {
    private let indirectPassing = IndirectPassing()
    package var now: Micros
    package var outbox = Outbox<ElasticEvent>()
    package internal(set) var nodes: NodeRegistry
    package internal(set) var data: PartitionMap = .empty
    package internal(set) var rebalancing = RebalancerState()
    package internal(set) var scaling = ScalerRegistry()
    var manager = ElasticManager()

    /// - Parameter generator: Chooses the peers of gossip.
    package init(generator: Generator, at start: Micros) {
        now = start
        nodes = NodeRegistry(generator: generator)
    }

    /// - Parameters:
    ///   - generator: Draws the noise of the manager's load.
    ///   - eventCount: The number of events published so far. Automatic rebalancing plans again when it changes.
    /// - Returns: A scaler that is due, to be passed to `ScalerHost.evaluateScaler`.
    package mutating func handle(
        _ event: ElasticEvent, generator: inout Generator, eventCount: Int
    ) -> (index: Int, target: ScalingTarget)? {
        switch event {
        case .nodeMonitor: monitorNodes(eventCount: eventCount)
        case .gossip: gossip()
        case .nodeHeartbeat(let node, let incarnation): beat(node: node, incarnation: incarnation)
        case .nodeStarts(let node, let incarnation):
            if let index = nodes.index(of: node, incarnation: incarnation) { start(node: index) }
        case .nodeUp(let node, let incarnation), .nodeResumes(let node, let incarnation):
            if let index = nodes.index(of: node, incarnation: incarnation) { run(node: index) }
        case .elasticTick(let incarnation): tickElastic(incarnation: incarnation, generator: &generator)
        case .nodeLaunched(let launch): finishLaunch(launch)
        case .moveDone(let ticket): finishMove(ticket: ticket)
        case .scalerDue(let id, let incarnation):
            guard let index = scaling.scalers.firstIndex(where: { $0.id == id && $0.incarnation == incarnation })
            else { break }
            scheduleEvaluation(index)
            return (index, scaling.scalers[index].target)
        }
        return nil
    }

    /// The requests of the manager's latest run, and how many of them were rejected.
    package var requests: (total: Double, failed: Double) { (manager.tally.requests, manager.tally.failed) }

    /// Hashes all but the rebalancer, which has a later place in the platform's hash.
    package func hash(into trace: inout TraceHash) {
        nodes.hash(into: &trace)
        manager.hash(into: &trace)
        scaling.hash(into: &trace)
        data.hash(into: &trace)
    }

    /// An injected bug: gives a partition to a node without moving it.
    package mutating func injectOwner(_ node: Int, of partition: Int) { data.give(partition, to: node) }

    /// An injected bug: the existing scalers ignore their cooldowns.
    package mutating func injectNoCooldown() {
        for index in scaling.scalers.indices { scaling.scalers[index].ignoresCooldown = true }
    }
}

package enum ElasticEvent: Sendable, Hashable {
    /// Checks for silent nodes.
    case nodeMonitor
    /// Nodes exchange their membership views.
    case gossip
    /// A node's heartbeat; like the following events, it is valid for one incarnation of its process.
    case nodeHeartbeat(node: Int, incarnation: Int)
    /// A terminated node restarts.
    case nodeStarts(node: Int, incarnation: Int)
    /// A node's process has started.
    case nodeUp(node: Int, incarnation: Int)
    /// A paused node continues.
    case nodeResumes(node: Int, incarnation: Int)
    /// A scaler's next evaluation; valid for one incarnation of its configuration.
    case scalerDue(scaler: Int, incarnation: Int)
    /// The elastic manager's next tick; valid for one run.
    case elasticTick(incarnation: Int)
    /// A node that a scaler requested is running.
    case nodeLaunched(launch: Int)
    /// A partition has finished moving.
    case moveDone(ticket: Int)

    /// The event as a word of the trace.
    package var traceWord: UInt64 {
        switch self {
        case .nodeMonitor: 17
        case .gossip: 23
        case .nodeHeartbeat(let node, let incarnation): 18 | UInt64(node) << 8 | UInt64(incarnation) << 32
        case .nodeStarts(let node, let incarnation): 19 | UInt64(node) << 8 | UInt64(incarnation) << 32
        case .nodeUp(let node, let incarnation): 20 | UInt64(node) << 8 | UInt64(incarnation) << 32
        case .nodeResumes(let node, let incarnation): 21 | UInt64(node) << 8 | UInt64(incarnation) << 32
        case .scalerDue(let scaler, let incarnation): 44 | UInt64(scaler) << 8 | UInt64(incarnation) << 32
        case .elasticTick(let incarnation): 48 | UInt64(incarnation) << 8
        case .nodeLaunched(let launch): 45 | UInt64(launch) << 8
        case .moveDone(let ticket): 22 | UInt64(ticket) << 8
        }
    }
}
