import CloudPlatform
import ElasticModel
import SimKernel

/// One target in the scalers scene: its history and its forecast.
struct ScalerLane: Sendable, Equatable {
    let state: ScalingSnapshot
    let index: Int
    /// Whether capacity is what the data lets the nodes use.
    let showsUsable: Bool
    /// Future times, the demand that the running loads will cause, and the counts of a schedule if there is one.
    let times: [Double]
    let expectedDemand: [Double]
    let scheduled: [Int]

    private static let forecastPoints = 192

    init(_ state: ScalingSnapshot, index: Int, showsUsable: Bool, future: ClosedRange<Double>, _ platform: Platform) {
        (self.state, self.index) = (state, index)
        self.showsUsable = showsUsable && state.target == .nodes
        let step = (future.upperBound - future.lowerBound) / Double(Self.forecastPoints)
        times = step > 0 ? (0...Self.forecastPoints).map { future.lowerBound + step * Double($0) } : []
        expectedDemand = platform.expectedDemand(on: state.target, at: times)
        scheduled = platform.elastic.scheduledCounts(of: state.target, at: times)
    }

    var ink: Ink { .owner(index) }
    var name: String { state.scaler?.name ?? state.target.subject }
    var actions: [ScalingSnapshot.Action] { state.scaler?.actions ?? [] }

    func capacity(of sample: CapacitySample) -> Double { showsUsable ? sample.usableCapacity : sample.capacity }

    /// The capacity of one instance, on average.
    var unitCapacity: Double {
        let sample = ([state.current] + state.samples.reversed()).first { $0.ready > 0 }
        return sample.map { $0.capacity / Double($0.ready) } ?? 0
    }

    /// How many of a service's servers the present demand leaves without work, on average; nil if none.
    var idleServers: Int? {
        guard case .service = state.target, unitCapacity > 0 else { return nil }
        let idle = ((state.current.capacity - state.current.demand) / unitCapacity).rounded()
        return idle >= 1 ? Int(idle) : nil
    }

    /// The sample that begins the elastic run's worst stretch of late or failed requests.
    var worstIncident: CapacitySample? {
        guard state.run != nil else { return nil }
        let stretches = state.samples.filter { $0.start.inSeconds >= state.since }.split { !$0.hasFailures }
        let failed = { (stretch: ArraySlice<CapacitySample>) in stretch.reduce(0) { $0 + $1.failed } }
        return stretches.max { failed($0) < failed($1) }?.first
    }

    /// The instance minutes paid for since the scaler last changed.
    var instanceMinutes: Double {
        state.samples.reduce(0) { sum, sample in
            let seconds = sample.end.inSeconds - max(sample.start.inSeconds, state.since)
            return sum + Double(sample.ready + sample.starting) * max(seconds, 0) / 60
        }
    }
}

extension CapacitySample {
    /// Ignores up to 1 %, because a few requests fail or are late at any load.
    var hasFailures: Bool { failed > 0.01 * requests && failed >= 1 }

    /// Why the nodes did not answer in time.
    var cause: String {
        if let node = nodes.down { return "\(node) is down" }
        if starting > 0 { return "too few nodes, more are starting" }
        if shortfall > 0 { return "too few nodes" }
        if nodes.moving > 0 { return "\(nodes.slowest ?? "a node") is overloaded while data moves" }
        return nodes.bytesToMove > 0 && queued >= 1 ? "some nodes lack their share of the data" : "too few nodes"
    }
}

extension ScalingSnapshot {
    var outage: String? {
        guard let names = run?.downNodes, let first = names.first else { return nil }
        return names.count == 1 ? "\(first) is down" : "\(names.count) nodes are down"
    }

    var noun: String {
        switch target {
        case .nodes: "node"
        case .service: "server"
        case .database: "member"
        }
    }

    var unit: String { noun == "member" ? "% CPU" : "req/s" }

    /// Whether failures can be counted. Without an elastic run, nodes get only a rate and no individual requests.
    var countsRequests: Bool { noun == "server" || run != nil }

    /// Considers the last 30 seconds, so that the result does not flicker.
    var isFailing: Bool {
        countsRequests ? recent.suffix(3).contains(where: \.hasFailures) : current.demand > current.capacity
    }
}
