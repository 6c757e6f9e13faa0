package import QueryLanguage
package import SimKernel

/// A shard's capacity and other work at the start of a step.
package struct QueryStation: Sendable {
    package var name = ""
    package var cores = 1
    package var slowdown = 1.0
    /// Seconds.
    package var roundTrip = 0.0
    package var backlog = 0.0
    /// Shares of its capacity.
    package var batches = 0.0
    package var maintenance: Double = 0.0
    package var isBuildingIndex: Bool = false
    /// Set while the shard is unreachable.
    package var error: CommandError?

    package init() {}
}

/// A shard under given rates of queries.
package struct QueryPressure: Sendable {
    /// The share of its capacity that queries take.
    package var share = 0.0
    /// The probability that all cores are busy, and the mean wait for one in that case.
    package var waitChance = 0.0
    package var waitIfBusy = 0.0
    /// The backlog that is expected after one step.
    package var backlog = 0.0

    package var coreWait: Double { waitChance * waitIfBusy }
    package var wait: Double { coreWait + backlog }
}

/// A query's rates and latencies until the next update.
package struct QueryFlow: Sendable {
    /// Executions per second.
    package var offered = 0.0
    package var answered = 0.0
    package var failed = 0.0
    package var error: CommandError?
    /// Seconds.
    package var mean = 0.0
    package var p95 = 0.0
    /// Executions per second, by shard slot.
    package var rates: [Double] = []

    package init() {}
}

/// Finds how many of their queries the loads can send in the next step, and how long these take.
///
/// A load sends the same fraction of each of its queries: the largest for which, by Little's law, no more are in flight
/// than it has clients. Using the backlog at the end of the step keeps the rates from oscillating.
package struct QueryNetwork {
    /// The formula for the wait has a pole at 1. Beyond this utilisation, only the backlog grows.
    private static let maxUtilisation = 0.95

    /// The executions of a query that ask the same shards.
    package typealias Stream = (
        load: Int, query: Int, rate: Double, visits: [(slot: Int, service: Double)], error: CommandError?
    )

    private let stations: [(cores: Int, roundTrip: Double, backlog: Double, batches: Double, maintenance: Double)]
    private let clients: [Double]
    /// The streams' visits and errors are stored apart, so that the bisection does no reference counting.
    private var streams: [(load: Int, query: Int, rate: Double, visits: Range<Int>)] = []
    private var visits: [(slot: Int, service: Double)] = []
    private let errors: [CommandError?]
    private let minLatency: Double
    private let step: Micros
    private var fractions: [Double]
    package private(set) var pressures: [QueryPressure]

    /// `clients` are by load, and `stations` by shard slot.
    package init(_ streams: [Stream], clients: [Double], on stations: [QueryStation], minLatency: Double, step: Micros)
    {
        for stream in streams {
            let first = visits.count
            visits += stream.visits
            self.streams.append((stream.load, stream.query, stream.rate, first..<visits.count))
        }
        errors = streams.map(\.error)
        self.clients = clients
        self.stations = stations.map { ($0.cores, $0.roundTrip, $0.backlog, $0.batches, $0.maintenance) }
        pressures = stations.map { _ in QueryPressure() }
        self.minLatency = minLatency
        self.step = step
        fractions = clients.map { _ in 1 }
        guard !fits(fractions) else { return }
        // Loads that share a shard slow down together, each according to its clients. Then each takes what is left.
        for _ in 0..<(clients.count > 1 ? 3 : 0) {
            let weights = clients.indices.map { clients[$0] / max(demand(of: $0), 1e-3) }
            let smallest = weights.min() ?? 1
            maximise { scale in weights.map { min(1, scale * $0 / smallest) } }
        }
        for load in clients.indices {
            var trial = fractions
            maximise { fraction in
                trial[load] = fraction
                return trial
            }
        }
    }

    package func flow(ofQuery query: Int, load: Int) -> QueryFlow {
        var flow = QueryFlow()
        flow.rates = stations.map { _ in 0 }
        var tails: [(seconds: Double, rate: Double)] = []
        for index in streams.indices where streams[index].load == load && streams[index].query == query {
            let stream = streams[index]
            let rate = stream.rate * fractions[load]
            flow.offered += stream.rate
            guard errors[index] == nil else {
                flow.failed += rate
                flow.error = errors[index]
                continue
            }
            guard rate > 0 else { continue }
            flow.answered += rate
            flow.mean += (latency(ofStream: index) { $0.wait } - flow.mean) * rate / flow.answered
            for visit in visits[stream.visits] { flow.rates[visit.slot] += rate }
            // Waits for a core are exponential, and each shard that is asked is another chance of a long one.
            let odds = Double(stream.visits.count) / 0.05
            let tail = latency(ofStream: index) {
                $0.backlog + $0.waitIfBusy * Arithmetic.log(max(1, $0.waitChance * odds))
            }
            tails.append((tail, rate))
        }
        var slower = 0.0
        for tail in tails.sorted(by: { $0.seconds > $1.seconds }) where slower <= 0.05 * flow.answered {
            flow.p95 = tail.seconds
            slower += tail.rate
        }
        return flow
    }

    private func latency(ofStream index: Int, wait: (QueryPressure) -> Double) -> Double {
        var latency = minLatency
        for visit in streams[index].visits {
            let (slot, service) = visits[visit]
            latency = max(latency, stations[slot].roundTrip + service + wait(pressures[slot]))
        }
        return latency
    }

    /// The clients that a load would need for its full rates at the current latencies.
    private func demand(of load: Int) -> Double {
        var demand = 0.0
        for index in streams.indices where streams[index].load == load {
            demand += streams[index].rate * latency(ofStream: index) { $0.wait }
        }
        return demand
    }

    /// Adopts the fractions for the largest argument from 0 to 1 that fits, by bisection.
    private mutating func maximise(_ fractions: (Double) -> [Double]) {
        guard !fits(fractions(1)) else { return }
        var (low, high) = (0.0, 1.0)
        while high - low > max(high * 1e-6, 1e-15) {
            let middle = (low + high) / 2
            if fits(fractions(middle)) { low = middle } else { high = middle }
        }
        _ = fits(fractions(low))
    }

    /// Adopts the fractions, and returns whether every load has enough clients for them.
    private mutating func fits(_ trial: [Double]) -> Bool {
        fractions = trial
        var moments = stations.map { _ in (first: 0.0, second: 0.0) }
        for index in streams.indices {
            let rate = streams[index].rate * trial[streams[index].load]
            for visit in streams[index].visits {
                let (slot, service) = visits[visit]
                let busy = rate * service
                moments[slot].first += busy
                moments[slot].second += busy * service
            }
        }
        WorkMeter.spend(1 + streams.count * stations.count / 64)
        for slot in stations.indices {
            let (station, moment) = (stations[slot], moments[slot])
            let cores = Double(station.cores)
            let total = moment.first / cores + station.batches + station.maintenance
            let offered = min(total, Self.maxUtilisation) * cores
            // Lee and Longton's approximation for M/G/c: the M/M/c wait with the mean residual service time.
            let residual = moment.first > 0 ? moment.second / moment.first / 2 : 0
            pressures[slot] = QueryPressure(
                share: moment.first / cores, waitChance: Queueing.erlangC(servers: station.cores, offeredLoad: offered),
                waitIfBusy: residual / (cores - offered),
                backlog: max(0, station.backlog + (total - 1) * step.inSeconds))
        }
        return clients.indices.allSatisfy { demand(of: $0) * trial[$0] <= clients[$0] }
    }
}
