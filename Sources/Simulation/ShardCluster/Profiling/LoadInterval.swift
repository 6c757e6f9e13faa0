package import SimKernel

/// The queries that loads have run during a time with constant rates. Each log gets a sample of them.
package struct LoadInterval: Sendable {
    /// What a shard adds to the processor time of a query.
    package struct Delay: Sendable {
        let waitSeconds: Double
        let slowdown: Double
        let roundTripSeconds: Double

        package init(waitSeconds: Double, slowdown: Double, roundTripSeconds: Double) {
            self.waitSeconds = waitSeconds
            self.slowdown = slowdown
            self.roundTripSeconds = roundTripSeconds
        }
    }

    /// One query on one process.
    fileprivate struct Stream: Sendable {
        /// The shard; nil for the router.
        let slot: Int?
        let application: String?
        let rate: Double
        let executions: [SampledExecution]
    }

    /// The probability that a log records an execution with this working time.
    fileprivate typealias Filter = @Sendable (SampledExecution, Micros) -> Double

    static let maxEntriesPerSecond: Int = 10

    private let time: Range<Micros>
    fileprivate let delays: [Delay]
    private var streams: [Stream] = []

    /// - Parameter delays: By shard slot.
    package init(_ time: Range<Micros>, delays: [Delay]) {
        self.time = time
        self.delays = delays
    }

    package mutating func add(_ profile: QueryProfile, application: String?, rate: Double, ratesBySlot: [Double]) {
        streams.append(Stream(slot: nil, application: application, rate: rate, executions: profile.executions))
        for (slot, rate) in zip(profile.work.indices, ratesBySlot) where rate > 0 {
            streams.append(
                Stream(slot: slot, application: application, rate: rate, executions: profile.work[slot].executions))
        }
    }

    /// The entries for one process, in proportion to the rates of the executions that it records; nil for none.
    fileprivate func sample(at slot: Int?, _ generator: Generator, _ filter: @escaping Filter) -> OperationRing.Batch? {
        let maxRate = Double(Self.maxEntriesPerSecond)
        var total = 0.0
        forEachExecution(at: slot, filter) { _, _, _, rate in
            total += rate
            return total < maxRate
        }
        var generator = generator
        let count = Int(min(total, maxRate) * (time.upperBound - time.lowerBound).inSeconds + generator.unit())
        guard count > 0 else { return nil }
        return OperationRing.Batch(count: count) { [generator] in draw(count, at: slot, generator, filter) }
    }

    private func draw(_ count: Int, at slot: Int?, _ generator: Generator, _ filter: Filter) -> [LoggedOperation] {
        var candidates: [(application: String?, execution: SampledExecution, duration: Micros, rateSum: Double)] = []
        var total = 0.0
        forEachExecution(at: slot, filter) { stream, execution, duration, rate in
            total += rate
            candidates.append((stream.application, execution, duration, total))
            return true
        }
        var generator = generator
        return (0..<count).map { index in
            // One draw from each equal part keeps the proportions of a small sample.
            let position = (Double(index) + generator.unit()) / Double(count) * total
            let drawn = candidates.first { $0.rateSum > position } ?? candidates[0]
            var operation = drawn.execution.operation
            operation.application = drawn.application
            operation.duration = drawn.duration
            operation.queued = queueing(at: slot)
            operation.time = time.lowerBound + Micros(generator.below(UInt64(time.count)))
            return operation
        }
    }

    /// Passes each recorded execution with its duration and rate to `body`, until that returns false.
    private func forEachExecution(
        at slot: Int?, _ filter: Filter, _ body: (Stream, SampledExecution, Micros, Double) -> Bool
    ) {
        let queued = queueing(at: slot)
        for stream in streams where stream.slot == slot {
            let totalWeight = stream.executions.reduce(0) { $0 + $1.weight }
            for execution in stream.executions {
                let duration = duration(of: execution, isOnRouter: slot == nil)
                let rate = stream.rate * filter(execution, duration - queued) * execution.weight / totalWeight
                if rate > 0, !body(stream, execution, duration, rate) { return }
            }
        }
    }

    private func queueing(at slot: Int?) -> Micros {
        if let slot { .seconds(delays[slot].waitSeconds) } else { 0 }
    }

    private func duration(of execution: SampledExecution, isOnRouter: Bool) -> Micros {
        var slowest = 0.0
        for visit in execution.visits where visit.slot < delays.count {
            let delay = delays[visit.slot]
            let travel = isOnRouter ? delay.roundTripSeconds : 0
            slowest = max(slowest, travel + delay.waitSeconds + visit.seconds * delay.slowdown)
        }
        return .seconds(slowest)
    }
}

extension Cluster {
    /// Whether any process may log or profile an operation that takes this long.
    package func mayRecord(duration: Micros) -> Bool { duration >= logs.minDuration }

    package mutating func recordQueries(of interval: LoadInterval) {
        if case .router = defaultNode { recordQueries(of: interval, slot: nil, at: host(of: defaultNode)) }
        for slot in interval.delays.indices where slot < shards.count {
            recordQueries(of: interval, slot: slot, at: host(of: .primary(ShardID(slot))))
        }
    }

    private mutating func recordQueries(of interval: LoadInterval, slot: Int?, at host: String) {
        let settings = logs[settingsOf: host]
        let generator = logs.makeGenerator()
        if let batch = interval.sample(at: slot, generator, { settings.chanceOfLogging($1) }) {
            logs.slowQueries[host, default: OperationRing()].append(batch)
        }
        guard !settings.levels.isEmpty else { return }
        if let batch = interval.sample(at: slot, generator, { settings.chanceOfProfiling($1, in: $0.database) }) {
            logs.profiles[host, default: OperationRing()].append(batch)
        }
    }
}
