import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// getMore: the next batch. An exhausted cursor is closed.
    mutating func getMore(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request, fields: ["collection", "batchSize", "term", "lastKnownCommittedOpTime"])
        guard case .int64(let id) = request.target else {
            throw Self.notALong(request.target, "getMore.getMore")
        }
        let collection = try arguments.require(try arguments.string("collection"), "collection")
        let size = try Self.bound(arguments, "batchSize")
        guard var cursor = cursors.take(id, at: now) else {
            throw CommandError(
                .cursorNotFound, request.isOnRouter ? "Cursor not found (id: \(id))." : "cursor id \(id) not found")
        }
        guard cursor.namespace == request.database + "." + collection else {
            cursors.insert(cursor)
            throw .unauthorized(
                "Requested getMore on namespace '\(request.database).\(collection)', but cursor belongs to a different "
                    + "namespace \(cursor.namespace)")
        }
        if case .tail(let tail) = cursor.origin { return try getMore(tail, of: cursor, count: size, request) }
        if let error = failureAfterCheckout(request) { throw error }
        let (batch, read) = try cursor.next(size ?? .max, StepBudget())
        let latency = DocumentCosts.read(read?.statistics ?? [])
        noteBatch(of: &cursor, count: batch.count, after: read, request, cost: latency)
        cursor.lastUsed = now
        if cursor.hasMore { cursors.insert(cursor) }
        var reply: BSONDocument = [
            "nextBatch": .array(batch.map(BSONValue.document)), "id": .int64(cursor.hasMore ? id : 0),
            "ns": .string(cursor.namespace),
        ]
        if cursor.isPartial { reply.append("partialResultsReturned", true) }
        return .reply(success(["cursor": .document(reply)]), latency: latency)
    }

    mutating func killCursors(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["cursors"])
        var killed: [BSONValue] = []
        var unknown: [BSONValue] = []
        let given = try arguments.require(try arguments.array("cursors"), "cursors")
        for (place, value) in given.enumerated() {
            guard case .int64 = value else { throw Self.notALong(value, "killCursors.cursors.\(place)") }
        }
        for value in given {
            if cursors.take(value.int64 ?? 0, at: now) != nil { killed.append(value) } else { unknown.append(value) }
            interruptAwaitedBatch(of: value.int64 ?? 0)
        }
        let reply: BSONDocument = [
            "cursorsKilled": .array(killed), "cursorsNotFound": .array(unknown), "cursorsAlive": [],
            "cursorsUnknown": [],
        ]
        return .reply(success(reply), latency: CommandCosts.local)
    }

    /// The error for a cursor id that is not a long, the type that replies use.
    private static func notALong(_ value: BSONValue, _ field: String) -> CommandError {
        .wrongType(value, at: field, expected: "long")
    }

    /// The reply with a cursor's first batch; the cursor stays open if it has more.
    mutating func firstBatch(
        _ cursor: OpenCursor, _ size: Int?, isSingle: Bool = false
    ) throws(CommandError) -> BSONDocument {
        var cursor = cursor
        let (batch, _) = try cursor.next(size ?? CrudLimits.firstBatch, StepBudget())
        let isOpen = cursor.hasMore && !isSingle
        if isOpen {
            cursor.history?.truncateCommand()
            if cursor.id == 0 { cursor.id = newCursorID() }
            cursors.insert(cursor)
        }
        let reply = Self.reply(firstBatch: batch, id: isOpen ? cursor.id : 0, namespace: cursor.namespace)
        guard shownReadTime != nil || cursor.isPartial, var body = reply["cursor"]?.document else { return reply }
        if let time = shownReadTime { body.append("atClusterTime", .timestamp(time)) }
        if cursor.isPartial { body.append("partialResultsReturned", true) }
        return ["cursor": .document(body)]
    }

    /// Whether documents are too large for one reply, so that a fast path must not return them without a cursor.
    func needsSeveralBatches(_ documents: [BSONDocument]) -> Bool {
        documents.count > 1 && documents.reduce(0) { $0 + $1.bytes.count } > CrudLimits.batchBytes
    }

    static func reply(firstBatch batch: [BSONDocument], id: Int64, namespace: String) -> BSONDocument {
        var reply = BSONBuilder(reservingCapacity: batch.reduce(320) { $0 + $1.bytes.count + 8 })
        reply.nest("cursor") { cursor in
            cursor.append("firstBatch", batch)
            cursor.append("id", id)
            cursor.append("ns", namespace)
        }
        return reply.finished()
    }

    /// Positive, and never 0, which means "no cursor".
    mutating func newCursorID() -> Int64 { Int64(bitPattern: generator.next() >> 1) | 1 }

    /// A cursor whose results have all been computed.
    mutating func newCursor(over results: [BSONDocument], in namespace: String, ownBytes: Int = 0) -> OpenCursor {
        OpenCursor(
            id: newCursorID(), namespace: namespace, origin: .results, pending: results[...], readCount: results.count,
            isExhausted: true, lastUsed: now, ownBytes: ownBytes)
    }

    /// The reply of a command such as listIndexes, whose first batch by default has everything.
    mutating func reply(
        listing documents: [BSONDocument], in namespace: String, _ arguments: CommandArguments
    ) throws(CommandError) -> CommandOutcome {
        let given = try arguments.document("cursor")?["batchSize"]?.int64
        let size = given.map { Int(clamping: max(0, $0)) } ?? .max
        guard size < documents.count || needsSeveralBatches(documents) else {
            let whole = Self.reply(firstBatch: documents, id: 0, namespace: namespace)
            return .reply(success(whole), latency: CommandCosts.catalogRead)
        }
        let cursor = newCursor(over: documents, in: namespace)
        return .reply(success(try firstBatch(cursor, size)), latency: CommandCosts.catalogRead)
    }
}
