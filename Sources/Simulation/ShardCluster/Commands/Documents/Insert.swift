import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// insert: stores each document on the shard that owns its key.
    ///
    /// An ordered batch ends at the first error. Errors of documents are returned in `writeErrors`.
    mutating func insert(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: WriteBatch.insertFields)
        let name = try request.namespace()
        let documents = try WriteBatch.statements(arguments, "documents")
        let isOrdered = try arguments.bool("ordered") ?? true
        var batch = WriteBatch()
        if name.database == "config" {
            for (index, document) in documents.enumerated() {
                do throws(CommandError) {
                    try insertConfig(document, into: name)
                    batch.matched += 1
                } catch {
                    guard name.collection == "settings" else { throw error }
                    batch.fail(index, error)
                    if isOrdered { break }
                }
            }
        } else {
            if catalog.views.contains(name) { return try refuseInserts(into: name, documents.count, isOrdered) }
            let route = try writeRoute(name, request)
            let mayBeKnown = if let session = request.session { mayHaveExecuted(session) } else { false }
            let sharing = DocumentSharing.current
            for (index, document) in documents.enumerated() {
                do throws(CommandError) {
                    if let statement = request.statement(index) {
                        if mayBeKnown {
                            let owner = try route.shard(for: document)
                            if let result = try earlierResult(of: statement, on: [owner]) {
                                batch.repeated(statement, result, index: index)
                                continue
                            }
                        }
                        running.beginStatement(statement)
                    }
                    batch.wrote(on: try insert(sharing?.intern(document) ?? document, into: name, route, request))
                    batch.matched += 1
                    remember(StatementResult(matched: 1))
                } catch {
                    if endsCommand(error, request) { throw error }
                    batch.fail(index, error)
                    if isOrdered { break }
                }
            }
            if !request.client.isSimulated { noteInsert(documents, into: name, route, batch) }
            if request.isOnRouter {
                for slot in batch.written.indices where batch.written[slot] > 0 {
                    countRouted(.insert, batch.written[slot], on: ShardID(slot))
                }
            }
            if mayRecord(request, cost: batch.latency) { running.work.add(inserts: batch) }
            // The capacity leaves room for the fields that `success` appends.
            var reply = BSONBuilder(reservingCapacity: 160)
            reply.append("n", Int32(clamping: batch.matched))
            return .reply(success(batch.finishing(reply.finished())), latency: batch.latency)
        }
        let fields = batch.finishing(["n": .int32(Int32(clamping: batch.matched))])
        return .reply(success(fields), latency: CommandCosts.metadata)
    }

    /// Rejects inserts into a view, with a write error for each attempted document.
    private func refuseInserts(
        into view: Namespace, _ count: Int, _ isOrdered: Bool
    ) throws(CommandError) -> CommandOutcome {
        var batch = WriteBatch()
        for index in 0..<(isOrdered ? 1 : count) {
            do throws(CommandError) { try requireNoView(view) } catch { batch.fail(index, error) }
        }
        return .reply(success(batch.finishing(["n": 0])), latency: batch.latency)
    }

    /// Stores a document, with an `_id` as its first field.
    ///
    /// - Parameter request: The command, which may bypass validation.
    mutating func insert(
        _ given: BSONDocument, into name: Namespace, _ route: WriteRoute, _ request: CommandRequest? = nil
    ) throws(CommandError) -> ShardID {
        try WorkMeter.charge(writing: 0)
        let document = try identified(given)
        let shard = try route.shard(for: document)
        var isCapped = false
        let id = try change(name, on: shard) { stored throws(CommandError) in
            try stored.requireInsertable()
            if let options = stored.options {
                if request?.bypassesValidation != true { try options.check(document) }
                isCapped = options.capped != nil
            }
            return try stored.insert(document)
        }
        record(.insert, in: name, document, on: shard, undo: .remove(id), as: .insert)
        if isCapped { try trim(name, on: shard) }
        return shard
    }

    /// - Throws: BSONObjectTooLarge (10334), InvalidIdField (53).
    private mutating func identified(_ document: BSONDocument) throws(CommandError) -> BSONDocument {
        guard document.bytes.count <= BSONLimits.documentBytes else {
            throw .bsonObjectTooLarge(
                "object to insert too large. size in bytes: \(document.bytes.count), max size: \(BSONLimits.documentBytes)"
            )
        }
        let isFirst = document.withCursor { cursor in
            cursor.next() && cursor.keyEquals("_id") && cursor.type != .array
                && cursor.type != .regex && cursor.type != .undefined
        }
        if isFirst { return document }
        let id = document["_id"]
        switch id {
        case .array: throw .invalidIdField("The '_id' value cannot be of type array")
        case .regex: throw .invalidIdField("The '_id' value cannot be of type regex")
        case .undefined: throw .invalidIdField("The '_id' value cannot be of type undefined")
        default: break
        }
        var result: BSONDocument = ["_id": id ?? .objectID(clock.objectID(at: now))]
        for (key, value) in document where key != "_id" { result.append(key, value) }
        return result
    }
}
