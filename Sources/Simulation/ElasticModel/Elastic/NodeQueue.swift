import SimKernel

/// A node's request queue: M/M/c in closed form, with a backlog that builds up under overload.
struct NodeQueue: Sendable, Hashable {
    /// A vCPU's time for one request.
    static let serviceSeconds = 1 / NodeLoad.requestsPerCPU
    /// Requests that would wait longer are rejected.
    static let maxWaitSeconds = 10.0

    /// The number of waiting requests.
    private(set) var backlog = 0.0
    /// The requests that have missed the objective so far. Only scenes read it.
    var late = 0.0

    struct Outcome: Sendable {
        var requests = 0.0
        var failed = 0.0
        var withinObjective = 0.0
        /// The total response time of the served requests.
        var seconds = 0.0
    }

    /// Serves `rate` requests per second on `cores` vCPUs for `span` seconds.
    mutating func accept(_ rate: Double, cores: Double, span: Double, objective: Double) -> Outcome {
        var outcome = Outcome(requests: rate * span)
        let capacity = max(cores, 0.05) / Self.serviceSeconds
        let before = backlog
        let room = capacity * Self.maxWaitSeconds
        let left = max(0, backlog + (rate - capacity) * span)
        outcome.failed = min(outcome.requests, max(0, left - room))
        backlog = min(left, room)
        let served = outcome.requests - outcome.failed
        guard before <= 0, rate < capacity else {
            let wait = (before + backlog) / 2 / capacity
            outcome.withinObjective = wait + Self.serviceSeconds <= objective ? served : 0
            outcome.seconds = served * (wait + Self.serviceSeconds)
            return outcome
        }
        let servers = max(1, Int(cores.rounded()))
        // Scale the service time so that the servers' total speed matches the available vCPUs.
        let service = Double(servers) / capacity
        let offered = rate * service
        let waits = Queueing.erlangC(servers: servers, offeredLoad: offered)
        let late = waits * Arithmetic.exp(-(capacity - rate) * max(0, objective - service))
        outcome.withinObjective = objective >= service ? served * (1 - late) : 0
        let wait = Queueing.meanWait(servers: servers, offeredLoad: offered, meanService: service, waiting: waits)
        outcome.seconds = served * (wait + service)
        return outcome
    }

    /// The highest request rate at which the fraction `part` stays within the objective.
    static func sustainable(cores: Double, objective: Double, part: Double) -> Double {
        var (low, high) = (0.0, cores / serviceSeconds)
        for _ in 0..<40 {
            let middle = (low + high) / 2
            var queue = NodeQueue()
            let outcome = queue.accept(middle, cores: cores, span: 1, objective: objective)
            if outcome.withinObjective >= part * outcome.requests { low = middle } else { high = middle }
        }
        return low
    }
}
