import SimKernel

/// The work that loads give a shard.
struct ShardQueue: Sendable {
    struct Batch: Sendable {
        let load: Int
        let arrival: Micros
        let start: Micros
        let end: Micros
    }

    let shard: String
    var queue = ServerQueue()
    /// The total work done at the last sample.
    var sampled: Micros = 0
    /// The documents inserted since the last sample.
    var inserts: Int64 = 0
    /// The mean wait for a core that queries cause, in addition to the backlog.
    var coreWait: Micros = 0
    /// The batches in the queue, and perhaps some that have ended.
    private(set) var batches: [Batch] = []
    /// A moving average of the share of the time that batches take. It is measured only while queries run.
    private(set) var batchShare = 0.0
    private var batchWork: Micros = 0

    init(shard: String) { self.shard = shard }

    /// Queues a shard's part of a batch, and returns how long it waits.
    mutating func accept(batchOf load: Int, service: Micros, at now: Micros) -> Micros {
        let end = queue.accept(at: now, service: service)
        batches.removeFirst(batches.prefix { $0.end <= now }.count)
        batches.append(Batch(load: load, arrival: now, start: end - service, end: end))
        batchWork &+= service
        return end - now - service + coreWait
    }

    mutating func measureBatches(over span: Micros) {
        let work = min(batchWork, span)
        batchWork -= work
        batchShare += (Double(work) / Double(span) - batchShare) / 4
    }

    mutating func resetBatchShare() { (batchWork, batchShare) = (0, 0) }
}
