import BSON
import QueryLanguage
import SimKernel

/// A cursor that stays open at the end of its results and returns later writes.
enum Tail: Sendable {
    case changes(ChangeStream)
    case capped(CappedTail)

    /// Whether a getMore waits while there is nothing to return.
    var awaitsData: Bool { if case .capped(let tail) = self { tail.awaitsData } else { true } }

    /// An error of a getMore as the client receives it.
    func labelled(_ error: CommandError) -> CommandError {
        if case .changes = self { error.labelledForChangeStream } else { error }
    }
}

/// The results of one read of a `Tail`, within the limits of a reply.
struct TailBatch {
    private let maxCount: Int
    private var bytes = 0
    private var examined = 0
    private(set) var documents: [BSONDocument] = []
    /// The cursor is closed after this batch.
    var isLast = false

    init(maxCount: Int) { self.maxCount = maxCount }

    /// Whether a getMore returns it without waiting for more.
    var isReady: Bool { !documents.isEmpty || isLast || examined >= CrudLimits.examinedByTail }

    /// Counts a document that is about to be examined; false if the batch has to end before it.
    mutating func examineNext() throws(CommandError) -> Bool {
        guard documents.count < maxCount, examined < CrudLimits.examinedByTail else { return false }
        try WorkMeter.charge(4)
        examined += 1
        return true
    }

    /// False if the document does not fit.
    mutating func append(_ document: BSONDocument) -> Bool {
        let size = document.bytes.count + 8
        guard documents.count < maxCount, documents.isEmpty || bytes + size <= CrudLimits.batchBytes else {
            return false
        }
        documents.append(document)
        bytes += size
        return true
    }
}

extension Cluster {
    mutating func read(_ tail: inout Tail, count: Int) throws(CommandError) -> TailBatch {
        var batch = TailBatch(maxCount: count)
        switch tail {
        case .changes(var stream):
            if count > 0 { try read(&stream, into: &batch) }
            tail = .changes(stream)
        case .capped(var capped):
            try read(&capped, into: &batch)
            tail = .capped(capped)
        }
        awaitedBatches.noteReader(at: now)
        return batch
    }

    /// Replies with a tail's first batch.
    mutating func openCursor(
        _ tail: Tail, namespace: String, count: Int, hasNoTimeout: Bool = false
    ) throws(CommandError) -> CommandOutcome {
        var tail = tail
        let batch = try read(&tail, count: count)
        let cursor = TailCursor(id: newCursorID(), namespace: namespace, hasNoTimeout: hasNoTimeout, tail: tail)
        return .reply(reply(batch, as: "firstBatch", of: cursor), latency: CommandCosts.roundTrip)
    }

    /// Builds the reply for a batch, and stores the cursor in the cursor table unless the batch is its last.
    mutating func reply(_ batch: TailBatch, as field: StaticString, of cursor: TailCursor) -> BSONDocument {
        if !batch.isLast { cursors.insert(cursor.entry(at: now)) }
        var builder = BSONBuilder(reservingCapacity: batch.documents.reduce(320) { $0 + $1.bytes.count + 8 })
        builder.nest("cursor") { body in
            body.append(field, batch.documents)
            if case .changes(let stream) = cursor.tail, let token = stream.position.value.document {
                body.append("postBatchResumeToken", token)
            }
            body.append("id", batch.isLast ? 0 : cursor.id)
            body.append("ns", cursor.namespace)
        }
        return success(builder.finished())
    }
}

/// A `Tail` that a command has checked out of the cursor table.
struct TailCursor: Sendable {
    let id: Int64
    let namespace: String
    let hasNoTimeout: Bool
    var tail: Tail

    func entry(at now: Micros) -> OpenCursor {
        OpenCursor(
            id: id, namespace: namespace, origin: .tail(tail), pending: [], readCount: 0, isExhausted: false,
            lastUsed: now,
            hasNoTimeout: hasNoTimeout)
    }
}
