import BSON
import ShardCluster
import ShardStorage
import ShellSyntax

/// The contents of a heap cell. Large and rare cases are indirect, so that a cell stays small.
enum HeapObject: Sendable {
    case document(PropertyMap)
    case lazyDocument(LazyDocument)
    case array(ArrayElements)
    indirect case function(Closure)
    /// A method of a table, with the value that it was read from.
    case method(Method, receiver: Value)
    /// Milliseconds since 1970 in UTC; NaN for an invalid date.
    case date(Double)
    /// ObjectId, Long, Timestamp and other BSON types.
    case bson(BSONValue)
    case regularExpression(BSONRegex)
    case set(MapEntries)
    indirect case map(MapEntries)
    case error(PropertyMap)
    indirect case cursor(CursorState)
    case database(String)
    case collection(database: String, name: String)
    /// A database that is used in a session or on one node.
    indirect case linkedDatabase(String, Connection)
    indirect case linkedCollection(CollectionName, Connection)
    /// A client session, by its position in `ClientState.sessions`.
    case session(Int)
    /// The result of `Mongo(...)`.
    indirect case connection(Connection)
    /// `sh`, `load`, `Math`, ..., by the name of its table.
    case namespace(String)
    /// The result of `collection.explain()`.
    indirect case explainable(database: String, name: String, verbosity: String, Connection)
    indirect case bulk(BulkBuilder)
    indirect case bulkSelection(BulkSelection)
    case scope(Scope)
    case free(next: Int?)

    /// A document's field, if it was converted before.
    func readField(_ name: String) -> Value? {
        switch self {
        case .document(let fields): fields[name]
        case .lazyDocument(let lazy): lazy.known[name]
        default: nil
        }
    }
}

/// A learner's function with the scope that it was declared in.
struct Closure: Sendable {
    var node: FunctionNode
    var scope: Reference
    var name: String
    /// See `Shell.runsLabCode`.
    var isLabCode: Bool
}

/// The variables of one block or call.
struct Scope: Sendable {
    var names: [String] = []
    var bindings: [Binding] = []
    var parent: Reference?
    var isFunction: Bool = false
    /// Whether a closure has captured the scope, so that it outlives its block.
    var isCaptured = false

    struct Binding: Sendable {
        var value: Value
        var isConstant: Bool
    }

    func position(of name: String) -> Int? { names.firstIndex(of: name) }

    mutating func declare(_ name: String, _ value: Value, isConstant: Bool) {
        if let position = position(of: name) {
            bindings[position] = Binding(value: value, isConstant: isConstant)
        } else {
            names.append(name)
            bindings.append(Binding(value: value, isConstant: isConstant))
        }
    }
}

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
