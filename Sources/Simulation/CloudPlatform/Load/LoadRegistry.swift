import PlatformCore
import SimKernel

/// All loads ever started, with their batch times and failures.
struct LoadRegistry: Sendable {
    struct Failure: Sendable, Hashable {
        let first: Micros
        let code: Int32
        let message: String
        var count: Int64
    }

    var loads: [Load] = []
    /// Each batch's duration in seconds, recorded when it completes.
    var durations = Series()
    /// Each batch's document count, recorded when it completes.
    var inserted = Series()
    private(set) var failures: [Failure] = []
    /// The number of failed batches.
    private(set) var failed: Int64 = 0
    /// Each shard's work queue, in the order of first use.
    var queues: [ShardQueue] = []
    var queries = QueryState()
    /// The next document number, unique across all loads.
    var nextNumber: Int64 = 0

    static let loadLimit = 64
    /// The maximum number of distinct failures. Further kinds are counted with the last one.
    static let failureLimit = 100

    var running: Bool { loads.contains(where: \.running) }
    var batches: Int64 { loads.reduce(0) { $0 + $1.finished } }
    var documents: Int64 { loads.reduce(0) { $0 + $1.documents } }
    var liveQueries: [LoadQuery] { loads.filter(\.isLive).flatMap(\.queries) }

    /// When the first load started; nil if none has.
    var began: Micros? { loads.first?.began }

    /// Records the failure of a batch, or of a number of queries.
    mutating func fail(code: Int32, message: String, at time: Micros, queries: Int64? = nil) {
        let count = queries ?? 1
        if queries == nil { failed += 1 }
        if let index = failures.firstIndex(where: { $0.code == code && $0.message == message }) {
            failures[index].count += count
        } else if failures.count < Self.failureLimit {
            failures.append(Failure(first: time, code: code, message: message, count: count))
        } else {
            failures[failures.count - 1].count += count
        }
    }

    mutating func queueIndex(_ shard: String) -> Int {
        if let index = queues.firstIndex(where: { $0.shard == shard }) { return index }
        queues.append(ShardQueue(shard: shard))
        return queues.count - 1
    }

    func hash(into trace: inout TraceHash) {
        for load in loads { load.hash(into: &trace) }
        for failure in failures {
            trace.combine(UInt64(UInt32(bitPattern: failure.code)))
            trace.combine(failure.count)
        }
        for entry in queues {
            trace.combine(entry.shard)
            entry.queue.hash(into: &trace)
        }
        trace.combine(nextNumber)
        trace.combine(Int64(durations.count))
    }
}
