import PlatformCore
import SimKernel

/// Nodes, rebalancer and scaler as one loop under a load.
struct ElasticManager: Sendable {
    enum State: String, Sendable {
        case idle = "IDLE"
        case scalingUp = "SCALING_UP"
        case scalingDown = "SCALING_DOWN"
        case rebalancing = "REBALANCING"
        case error = "ERROR"
    }

    /// The service level objective.
    struct Objective: Sendable, Hashable {
        var seconds = 0.05
        /// The fraction of requests that must be answered within `seconds`.
        var part = 0.99
    }

    /// The interval between ticks.
    static let tick: Micros = .seconds(5 as Int64)
    static let rateLimit: Double = 100_000_000

    var load = ElasticLoad.steady(rate: 0)
    var loadSince: Micros = 0
    var objective = Objective()
    /// The fraction of requests that are writes.
    var writes = 0.1
    /// The standard deviation of the logarithm of each tick's random rate factor.
    var noise = 0.0
    /// Dollars per node-hour.
    var price = 0.1
    var isRunning = false
    /// Incremented for each run, so that ticks scheduled by an earlier run are ignored.
    var incarnation = 0
    var state = State.idle
    /// Requests per second, as of the last tick.
    var rate = 0.0
    /// Requests per second that one new node can serve within the objective.
    var sustainable = 1.0
    var needed = 0
    /// Indexed by node id, and extended on demand.
    private(set) var queues: [NodeQueue] = []
    var tally = ElasticTally()
    var lastOutcome = NodeQueue.Outcome()

    /// Runs one tick of requests through a node's queue.
    mutating func accept(_ node: Int, rate: Double, cores: Double, span: Double) -> NodeQueue.Outcome {
        if node >= queues.count {
            queues += [NodeQueue](repeating: NodeQueue(), count: node + 1 - queues.count)
        }
        let outcome = queues[node].accept(rate, cores: cores, span: span, objective: objective.seconds)
        queues[node].late += outcome.requests - outcome.withinObjective
        return outcome
    }

    func hash(into trace: inout TraceHash) {
        guard incarnation > 0 else { return }
        load.hash(into: &trace)
        trace.combine(state.rawValue)
        trace.combine(rate)
        trace.combine(isRunning ? UInt64(1) : 0)
        tally.hash(into: &trace)
    }
}
