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
        /// A change stream or a tailable cursor.
        indirect case tail(Tail)
    }

    /// 0 until it is known that the first batch does not hold all results.
    var id: Int64
    let namespace: String
    let origin: Origin
    /// Results that were read but not sent yet.
    var pending: ArraySlice<BSONDocument>
    /// Results read so far, sent or pending.
    var readCount: Int
    var isExhausted: Bool
    var lastUsed: Micros
    /// Set by `noCursorTimeout`: the cursor is never closed for being idle.
    var hasNoTimeout = false
    /// The size of results that only this cursor keeps.
    var ownBytes = 0
    var history: CursorHistory?

    func isIdle(at now: Micros) -> Bool { !hasNoTimeout && now - lastUsed > CrudLimits.cursorIdle }
}

/// The open cursors; their total size and idle time are limited.
struct CursorTable: Sendable {
    private var entries: [Int64: (cursor: OpenCursor, use: Int)] = [:]
    /// The LRU queue, least recently used first. Taking or reinserting a cursor leaves a stale entry in it.
    private var uses: ArraySlice<(id: Int64, use: Int)> = []
    private var useCount = 0
    private var bytes = 0

    /// Least recently used first.
    var open: [OpenCursor] { uses.compactMap(current) }

    mutating func insert(_ cursor: OpenCursor) {
        remove(cursor.id)
        bytes += Self.size(of: cursor)
        if uses.count > 2 * entries.count + 16 { uses = uses.filter { current($0) != nil }[...] }
        while let first = uses.first {
            if let oldest = current(first) {
                guard bytes > CrudLimits.openCursorBytes || oldest.isIdle(at: cursor.lastUsed) else { break }
                remove(first.id)
            }
            uses.removeFirst()
        }
        useCount += 1
        entries[cursor.id] = (cursor, useCount)
        uses.append((cursor.id, useCount))
    }

    /// Removes a cursor, which is inserted again if it has more; nil if it is unknown or timed out.
    mutating func take(_ id: Int64, at now: Micros) -> OpenCursor? {
        remove(id).flatMap { $0.isIdle(at: now) ? nil : $0 }
    }

    @discardableResult
    private mutating func remove(_ id: Int64) -> OpenCursor? {
        guard let cursor = entries.removeValue(forKey: id)?.cursor else { return nil }
        bytes -= Self.size(of: cursor)
        return cursor
    }

    private func current(_ element: (id: Int64, use: Int)) -> OpenCursor? {
        entries[element.id].flatMap { $0.use == element.use ? $0.cursor : nil }
    }

    private static func size(of cursor: OpenCursor) -> Int { CrudLimits.cursorOverheadBytes + cursor.ownBytes }
}

extension OpenCursor {
    /// Caps the documents of one request, which could otherwise overflow; more than any collection holds.
    static let maxPerRequest = 1 << 40
    /// As on the server, a result may be slightly larger than a stored document.
    private static let maxResultBytes = BSONLimits.documentBytes + 16_384

    static func checkSize(ofResult document: BSONDocument) throws(CommandError) {
        guard document.bytes.count > maxResultBytes else { return }
        throw .bsonObjectTooLarge(
            "BSONObj size: \(document.bytes.count) is invalid. Size must be between 0 and \(maxResultBytes)(16MB)")
    }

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
            try Self.checkSize(ofResult: document)
            batch.append(document)
            pending.removeFirst()
        }
        return (batch, result)
    }

    var isPartial: Bool {
        if case .query(_, let source) = origin { source.isPartial } else { false }
    }

    var hasMore: Bool { !pending.isEmpty || !isExhausted }
}
