import BSON
import QueryLanguage
import SimKernel

/// A cursor with more results.
struct OpenCursor: Sendable {
    enum Origin: Sendable {
        /// Reads further from the collections as they were when the cursor was opened.
        case query(FindQuery, ReadSource)
        /// All results are pending.
        case results
    }

    let id: Int64
    let namespace: String
    let origin: Origin
    /// Results that were read but not sent yet.
    var pending: ArraySlice<BSONDocument>
    /// Results read so far, sent or pending.
    var readCount: Int
    var isExhausted: Bool
    var lastUsed: Micros
    /// Never closed for being idle: noCursorTimeout.
    var isTimeless = false
    /// The size of results that only this cursor keeps.
    var ownBytes = 0

    func isIdle(at now: Micros) -> Bool { !isTimeless && now - lastUsed > CrudLimits.cursorIdle }
}

/// The open cursors, least recently used first; their number, size and idle time are limited.
struct CursorTable: Sendable {
    private(set) var open: [OpenCursor] = []

    mutating func insert(_ cursor: OpenCursor) {
        open.removeAll { $0.isIdle(at: cursor.lastUsed) }
        var bytes = open.reduce(cursor.ownBytes) { $0 + $1.ownBytes }
        while let oldest = open.first, open.count >= CrudLimits.openCursors || bytes > CrudLimits.openCursorBytes {
            bytes -= oldest.ownBytes
            open.removeFirst()
        }
        open.append(cursor)
    }

    /// Removes a cursor, which is inserted again if it has more; nil if it is unknown or timed out.
    mutating func take(_ id: Int64, at now: Micros) -> OpenCursor? {
        guard let index = open.firstIndex(where: { $0.id == id }) else { return nil }
        let cursor = open.remove(at: index)
        return cursor.isIdle(at: now) ? nil : cursor
    }
}

extension OpenCursor {
    /// More than any collection has; a request for everything would otherwise overflow.
    static let maxPerRequest = 1 << 40

    /// The next `count` results that fit into a reply. Each read goes twice as far, which keeps the total cost linear.
    mutating func next(_ count: Int, _ budget: StepBudget) throws(CommandError) -> ([BSONDocument], ReadResult?) {
        var result: ReadResult?
        if pending.count < count, !isExhausted, case .query(let query, let source) = origin {
            let reach = max(readCount * 2, readCount + min(count, Self.maxPerRequest))
            let read = try source.running(query, .getMore) { () throws(CommandError) in
                try source.read(query, first: reach, budget)
            }
            pending += read.documents.dropFirst(readCount)
            readCount = max(readCount, read.documents.count)
            isExhausted = read.isExhausted
            ownBytes = budget.heldBytes
            result = read
        }
        var batch: [BSONDocument] = []
        var bytes = 0
        while batch.count < count, let document = pending.first {
            bytes += document.bytes.count
            if !batch.isEmpty, bytes > CrudLimits.batchBytes { break }
            batch.append(document)
            pending.removeFirst()
        }
        return (batch, result)
    }

    var hasMore: Bool { !pending.isEmpty || !isExhausted }
}
