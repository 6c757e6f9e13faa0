import BSON
import QueryLanguage
import SimKernel

/// The progress of a write command: counts, errors by statement, and writes by shard.
struct WriteBatch: Sendable {
    var matched = 0
    var modified = 0
    /// Whether the running statement was sampled for analyzeShardKey.
    var isSampled: Bool = false
    var upserted: [BSONValue] = []
    private(set) var errors: [BSONValue] = []
    private var errorBytes = 0
    /// Statements that had already been executed.
    private(set) var retried: [BSONValue] = []
    /// Documents written by each shard, by slot.
    private(set) var written: [Int] = []
    var examined = 0

    mutating func wrote(on shard: ShardID) {
        if written.isEmpty { written = Array(repeating: 0, count: shard.slot + 1) }
        while written.count <= shard.slot { written.append(0) }
        written[shard.slot] += 1
    }

    /// Counts the earlier result of a retried statement.
    mutating func repeated(_ id: StatementID, _ result: StatementResult, index: Int) {
        matched += Int(result.matched)
        modified += Int(result.modified)
        if let id = result.upserted { upserted.append(["index": .int32(Int32(clamping: index)), "_id": id]) }
        retried.append(.int32(id.statement))
    }

    /// Records a write error. As on the server, messages are dropped once the earlier errors total 1 MB.
    mutating func fail(_ index: Int, _ error: CommandError) {
        let error = errorBytes < 1 << 20 ? error : CommandError(code: error.code, codeName: error.codeName, message: "")
        var document: BSONDocument = [
            "index": .int32(Int32(clamping: index)), "code": .int32(error.code), "errmsg": .string(error.message),
        ]
        for (key, value) in error.extra ?? [:] { document.append(key, value) }
        errorBytes += document.bytes.count
        errors.append(.document(document))
    }

    var latency: Micros { DocumentCosts.write(written.max() ?? 0, examined: examined) }

    /// Adds the upserted ids, retried statements and errors, if any.
    func finishing(_ reply: consuming BSONDocument) -> BSONDocument {
        if !upserted.isEmpty { reply.append("upserted", .array(upserted)) }
        if !errors.isEmpty { reply.append("writeErrors", .array(errors)) }
        if !retried.isEmpty { reply.append("retriedStmtIds", .array(retried)) }
        return reply
    }

    /// Empty timestamps are always stored as they are, so `bypassEmptyTsReplacement` has no effect.
    private static let sharedFields: [StaticString] = [
        "ordered", "bypassDocumentValidation", "bypassEmptyTsReplacement", "stmtId", "stmtIds",
    ]
    static let insertFields: [StaticString] = ["documents"] + sharedFields
    static let updateFields: [StaticString] = ["updates", "let"] + sharedFields
    static let deleteFields: [StaticString] = ["deletes", "let"] + sharedFields

    /// The statements of a batch, checked against the server's limits.
    static func statements(_ arguments: CommandArguments, _ field: String) throws(CommandError) -> [BSONDocument] {
        if let documents = documents(arguments, field), (1...CrudLimits.batch).contains(documents.count) {
            return documents
        }
        let values = try arguments.require(try arguments.array(field), field)
        guard (1...CrudLimits.batch).contains(values.count) else {
            throw CommandError(
                .invalidLength,
                "Write batch sizes must be between 1 and \(CrudLimits.batch). Got \(values.count) operations.")
        }
        return try arguments.documents(field)
    }

    /// Fast path that reads an array of documents directly; nil for anything else.
    private static func documents(_ arguments: CommandArguments, _ field: String) -> [BSONDocument]? {
        arguments.document.withCursor { cursor -> [BSONDocument]? in
            guard cursor.find(field), cursor.type == .array else { return nil }
            var count = 0
            var ahead = cursor.nested
            while ahead.next() { count += 1 }
            var elements = cursor.nested
            var documents: [BSONDocument] = []
            documents.reserveCapacity(count)
            while elements.next() {
                guard elements.type == .document else { return nil }
                documents.append(elements.document)
            }
            return documents
        }
    }
}
