import BSON

/// The times during which two-phase commits wrote their entries. The server gives all shards one commit timestamp, so
/// that a read at a cluster time sees a whole transaction or nothing of it.
struct CommitSpans: Sendable {
    private struct Span: Sendable {
        let serial: UInt32
        let first: BSONTimestamp
        var last: BSONTimestamp
    }

    /// The oldest first.
    private var spans: [Span] = []

    /// The minimum number of spans kept. It is enough for reads, which go back no further than the slowest member's
    /// commit point.
    private static let kept = 256

    mutating func note(_ serial: UInt32, at time: BSONTimestamp) {
        if let place = spans.lastIndex(where: { $0.serial == serial }) {
            spans[place].last = max(spans[place].last, time)
            return
        }
        if spans.count >= 2 * Self.kept { spans.removeFirst(Self.kept) }
        spans.append(Span(serial: serial, first: time, last: time))
    }

    /// The latest time at or before `time` that is not inside a commit's span.
    func outside(_ time: BSONTimestamp) -> BSONTimestamp {
        var time = time
        // Commits overlap: the time before one may be within another.
        while let span = spans.last(where: { $0.first <= time && time < $0.last }) {
            time = BSONTimestamp(raw: span.first.raw &- 1)
        }
        return time
    }
}
