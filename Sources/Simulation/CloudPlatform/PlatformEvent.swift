import ElasticModel

/// An event in the platform's queue. Payloads are plain values, so copying the queue is a memory copy.
enum PlatformEvent: Sendable, Hashable {
    /// All metrics are sampled.
    case sample
    /// A client's next batch or retry is due.
    case batchDue(load: Int, client: Int)
    /// The answer to a client's batch arrives.
    case batchDone(load: Int, client: Int)
    /// The rates and latencies of all queries are updated.
    case queryStep
    /// A script continues.
    case script(Int)
    /// An inserter continues.
    case inserter(Int)
    case instanceRunning(Int)
    case instanceTerminated(Int)
    case clusterCreated
    case shardReady
    case tierReady
    /// All replicated databases advance by one tick.
    case databaseTick
    case clusterDeleted
    /// A leader's message to another one arrives.
    case regionMessage(store: Int, message: Int)
    /// The leaders of a store compare what they hold.
    case regionComparison(store: Int)
    /// A probe's next operation is due.
    case probeDue(probe: Int, writes: Bool)
    /// An application's next request of one kind is due.
    case requestDue(probe: Int, request: Int)
    /// A probe's operation arrives at its target.
    case probeArrival(probe: Int, operation: Int)
    /// A probe's operation is answered, or polled for its answer.
    case probeAnswer(probe: Int, operation: Int)
    /// A stress test's requests are counted.
    case stressTick(test: Int)
    /// A connection pool event.
    case pool(PoolEvent)
    /// An event of nodes, the rebalancer or a scaler.
    case elastic(ElasticEvent)

    /// The event as a word of the trace.
    var traceWord: UInt64 {
        switch self {
        case .sample: 1
        case .batchDue(let load, let client): 2 | UInt64(load) << 8 | UInt64(client) << 32
        case .batchDone(let load, let client): 3 | UInt64(load) << 8 | UInt64(client) << 32
        case .queryStep: 120
        case .script(let index): 4 | UInt64(index) << 8
        case .inserter(let index): 16 | UInt64(index) << 8
        case .instanceRunning(let index): 5 | UInt64(index) << 8
        case .instanceTerminated(let index): 6 | UInt64(index) << 8
        case .clusterCreated: 7
        case .shardReady: 8
        case .tierReady: 9
        case .databaseTick: 56
        case .clusterDeleted: 10
        case .regionMessage(let store, let message): 11 | UInt64(store) << 8 | UInt64(message) << 16
        case .regionComparison(let store): 12 | UInt64(store) << 8
        case .probeDue(let probe, let writes): 13 | UInt64(probe) << 8 | (writes ? 1 << 32 : 0)
        case .requestDue(let probe, let request): 121 | UInt64(probe) << 8 | UInt64(request) << 16
        case .probeArrival(let probe, let operation): 15 | UInt64(probe) << 8 | UInt64(operation) << 16
        case .probeAnswer(let probe, let operation): 14 | UInt64(probe) << 8 | UInt64(operation) << 16
        case .stressTick(let test): 40 | UInt64(test) << 8
        case .pool(let event): event.traceWord
        case .elastic(let event): event.traceWord
        }
    }
}
