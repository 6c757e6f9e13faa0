import BSON
import SimKernel

/// What a cursor keeps for the log entries of its `getMore`s.
struct CursorHistory: Sendable {
    var command: BSONDocument
    /// The plan on each shard, once one has been recorded.
    var work: [ShardWork] = []
    /// What each part of the source has examined so far.
    var read: [ReadStatistics] = []
    /// How much of that belongs to the batches that were sent; nil before the first `getMore`.
    var sent: [ReadStatistics]?

    mutating func truncateCommand() { command = LoggedOperation.truncated(command) }
}

extension Cluster {
    /// Notes the work of a `getMore`. A cursor reads ahead, so each batch gets its share of what has been examined.
    mutating func noteBatch(
        of cursor: inout OpenCursor, count: Int, after read: ReadResult?, _ request: CommandRequest, cost: Micros
    ) {
        guard var history = cursor.history else { return }
        var sent = history.sent ?? history.read
        history.read = read?.statistics ?? history.read
        let share = cursor.pending.isEmpty ? 1 : Double(count) / Double(count + cursor.pending.count)
        var batch = sent.map { _ in ReadStatistics() }
        for (place, var unsent) in zip(sent.indices, history.read) {
            unsent.add(sent[place], times: -1)
            batch[place].add(unsent, times: share)
            sent[place].add(batch[place])
        }
        history.sent = sent
        defer { cursor.history = history }
        running.work.originatingCommand = history.command
        guard mayRecord(request, cost: cost) else { return }
        for (place, work) in history.work.enumerated() {
            let examined = place < batch.count ? batch[place] : ReadStatistics()
            running.work.add(ShardWork(shard: work.shard, figures: work.figures, plan: work.plan, examined: examined))
        }
        if history.work.isEmpty, case .query(let query, let source) = cursor.origin, let name = request.loggedNamespace
        {
            noteSearch(query, of: name, in: source, request, cost: cost, statistics: batch, stopsEarly: true)
            history.work = running.work.shards
        }
    }
}
