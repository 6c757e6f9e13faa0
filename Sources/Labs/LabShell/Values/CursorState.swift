import BSON

/// A cursor: its command, and the batch that it has received.
struct CursorState: Sendable {
    var database: String
    var collection: String
    /// `find` or `aggregate` with its fields; sent when the first document is read.
    var command: BSONDocument
    /// The server's cursor id; nil before the first batch, 0 after the last.
    var id: Int64?
    var buffer: [BSONDocument] = []
    var position = 0
    /// The connection on which the cursor was opened.
    var connection = Connection()
    /// The functions given to `map`.
    var transforms: [Value] = []
    /// `maxAwaitTimeMS`: how long a getMore waits for new results.
    var maxAwaitMs: Int64?
    /// A change stream's resume tokens before and after `buffer`.
    var tokenBeforeBatch: BSONValue?
    var batchToken: BSONValue?

    var isFind: Bool { command.first?.key == "find" }

    /// Stores the batch of a reply.
    mutating func receive(_ reply: BSONDocument) {
        let body = reply["cursor"]?.document
        if let token = body?["postBatchResumeToken"] {
            tokenBeforeBatch = resumeToken ?? changeStream.flatMap { $0["startAfter"] ?? $0["resumeAfter"] }
            batchToken = token
        }
        buffer = ((body?["firstBatch"] ?? body?["nextBatch"])?.array ?? []).compactMap(\.document)
        position = 0
        id = body?["id"]?.int64 ?? 0
    }
}
