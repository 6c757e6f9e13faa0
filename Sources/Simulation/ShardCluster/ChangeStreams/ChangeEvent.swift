import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// One change in an oplog entry. The entry of a transaction or a bulk batch has many.
struct ChangeEvent {
    let token: ResumeToken
    let namespace: String
    /// The document after an insert or an update.
    let object: BSONDocument
    let record: ChangeRecord
    let wallTime: Micros
    var transaction: (session: SessionID, number: Int64)?

    /// `_id` and the fields of the shard key that the document had before the change.
    var documentKey: BSONDocument {
        let document = before ?? object
        var key = BSONDocument()
        for field in record.shardKey?.fields ?? [] {
            if let value = document.value(at: field.path) { key.append(field.name, value) }
        }
        if !key.contains("_id"), let id = document["_id"] { key.append("_id", id) }
        return key
    }

    private var before: BSONDocument? {
        switch record.change {
        case .update(_, let before), .delete(let before): before
        default: nil
        }
    }

    /// The event as a client receives it.
    ///
    /// - Parameter lookUp: Finds the current version of the document, for `updateLookup`.
    /// - Throws: NoMatchingDocument (47) if a required pre- or post-image was not recorded.
    func document(_ options: ChangeStreamOptions, lookUp: () -> BSONDocument?) throws(CommandError) -> BSONDocument {
        if let definition = record.definition { return document(definition, isExpanded: options.showsExpandedEvents) }
        var type = "insert"
        var full: BSONValue? = .document(object)
        var description: UpdateDescription?
        switch record.change {
        case .delete: (type, full) = ("delete", .none)
        case .update(let style, let before):
            description = UpdateDescription(from: before, to: object, style: style)
            type = description == nil ? "replace" : "update"
            if description != nil { full = try postImage(options.fullDocument, lookUp) }
        default: break
        }
        var event = header(type, uuid: options.showsExpandedEvents ? record.uuid : nil)
        if let full { event.append("fullDocument", full) }
        event.append("ns", Self.value(of: namespace))
        event.append("documentKey", .document(documentKey))
        if let description {
            event.append(
                "updateDescription", .document(description.document(disambiguates: options.showsExpandedEvents)))
        }
        guard let before, options.beforeChange != .off else { return event }
        guard record.hasImages || options.beforeChange != .required else {
            throw missing("pre-image", for: "update, delete and replace", type)
        }
        event.append("fullDocumentBeforeChange", record.hasImages ? .document(before) : .null)
        return event
    }

    private func postImage(
        _ mode: ChangeStreamOptions.FullDocument, _ lookUp: () -> BSONDocument?
    ) throws(CommandError) -> BSONValue? {
        switch mode {
        case .default: return .none
        case .updateLookup: return .some(lookUp().map(BSONValue.document) ?? .null)
        case .required where !record.hasImages: throw missing("post-image", for: "update", "update")
        case .required, .whenAvailable: return .some(record.hasImages ? .document(object) : .null)
        }
    }

    private func missing(_ image: String, for types: String, _ type: String) -> CommandError {
        let event: BSONDocument = [
            "operationType": .string(type), "ns": Self.value(of: namespace), "clusterTime": .timestamp(token.time),
        ]
        return CommandError(
            .noMatchingDocument,
            "Change stream was configured to require a \(image) for all \(types) events, but the \(image) was "
                + "not found for event: \(event.serverText)")
    }

    private func document(_ change: DefinitionChange, isExpanded: Bool) -> BSONDocument {
        let newName = change.newName.map { Self.value(of: $0.text) }
        var event: BSONDocument = newName.map { ["to": $0] } ?? [:]
        event.append(fieldsOf: header(change.kind.rawValue, uuid: isExpanded ? change.uuid ?? record.uuid : nil))
        event.append("ns", Self.value(of: namespace))
        guard isExpanded else { return event }
        if let description = change.description { event.append("operationDescription", .document(description)) }
        event.append(fieldsOf: change.fields)
        return event
    }

    /// The `invalidate` that follows this event.
    var invalidation: ChangeEvent {
        var token = token
        token.isInvalidate = true
        return ChangeEvent(token: token, namespace: namespace, object: object, record: record, wallTime: wallTime)
    }

    func header(_ type: String, uuid: [UInt8]? = nil) -> BSONDocument {
        var event = BSONDocument(reservingCapacity: 320 + object.bytes.count)
        if let transaction {
            event.append("txnNumber", .int64(transaction.number))
            event.append("lsid", .document(transaction.session.document))
        }
        event.append("_id", token.value)
        event.append("operationType", .string(type))
        event.append("clusterTime", .timestamp(token.time))
        if let uuid { event.append("collectionUUID", .binary(BSONBinary(subtype: 4, bytes: uuid))) }
        event.append("wallTime", .date(VirtualDate.ms(wallTime)))
        return event
    }

    /// `{db: "shop", coll: "orders"}`; a database has no `coll`.
    static func value(of namespace: String) -> BSONValue {
        let (database, collection) = ChangeStreamScope.parts(of: namespace)
        var value: BSONDocument = ["db": .string(String(database))]
        if !collection.isEmpty { value.append("coll", .string(String(collection))) }
        return .document(value)
    }
}

extension OplogEntry {
    /// The event with this number, from 1; nil after the last one.
    func event(_ number: UInt64) -> ChangeEvent? {
        guard let record, var index = Int(exactly: number &- 1) else { return nil }
        func event(_ namespace: String, _ object: BSONDocument, _ own: ChangeRecord) -> ChangeEvent {
            ChangeEvent(
                token: ResumeToken(time: optime.timestamp, number: number), namespace: namespace, object: object,
                record: own, wallTime: record.wallTime)
        }
        switch record.change {
        case .transaction(let session, let transaction, let operations):
            guard index < operations.count, let own = operations[index].record else { return nil }
            var event = event(operations[index].namespace.text, operations[index].object, own)
            event.transaction = (session, transaction)
            return event
        case .generated(let batch, let ranks):
            for range in ranks {
                if index < range.count {
                    let rank = range.lowerBound + Int64(index)
                    return event(
                        namespace, BulkShape(batch).document(rank: rank, number: batch.firstNumber + rank), record)
                }
                index -= range.count
            }
            return nil
        default: return index == 0 ? event(namespace, object, record) : nil
        }
    }
}
