package import BSON
package import QueryLanguage

extension Cluster {
    /// Inserts or replaces a document of config.settings, such as `chunksize` or `balancer`.
    ///
    /// - Throws: DocumentValidationFailure (121) for a value that the collection's validator refuses.
    package mutating func writeSetting(_ document: BSONDocument) throws(CommandError) {
        try SettingsSchema.validate(document)
        try catalog.settings.write(document)
    }

    package mutating func removeSetting(_ id: String) { catalog.settings.remove(id) }

    /// Replaces a document of config.collections. Only `noBalance` can be changed.
    ///
    /// - Throws: NamespaceNotSharded (118), CommandNotSupported (115) for another change.
    package mutating func writeCollectionOptions(
        _ document: BSONDocument, over old: BSONDocument
    ) throws(CommandError) {
        let name = try Namespace(parsing: document["_id"]?.string ?? "")
        _ = try shardedCollection(name)
        guard document.isEqual(to: old, except: "noBalance") else {
            return try requireWritable(Namespace("config", "collections"))
        }
        try setBalancing(document["noBalance"]?.truthy != true, of: name)
    }

    /// Replaces a document of config.chunks. Only `jumbo` can be changed; older manuals unset it so that the balancer
    /// retries a chunk.
    ///
    /// - Throws: CommandNotSupported (115) for another change.
    mutating func writeChunk(_ document: BSONDocument, over old: BSONDocument) throws(CommandError) {
        guard document.isEqual(to: old, except: "jumbo"),
            let entry = catalog.collections.first(where: { .binary($0.1.uuid) == old["uuid"] })?.1,
            let min = old["min"]?.document
        else { return try requireWritable(Namespace("config", "chunks")) }
        let index = entry.chunks.index(containing: KeyBound(min).key)
        let isJumbo = document["jumbo"]?.truthy == true
        changeChunks(of: entry.namespace) { chunks, _ in chunks.setJumbo(index, isJumbo) }
    }

    /// Replaces a document of config.shards. Only `draining` can be turned off, which cancels the shard's removal.
    ///
    /// - Throws: CommandNotSupported (115) for another change.
    mutating func writeShard(_ document: BSONDocument, over old: BSONDocument) throws(CommandError) {
        guard document.isEqual(to: old, except: "draining"), document["draining"]?.truthy != true,
            let id = shardID(named: old["_id"]?.string ?? "")
        else { return try requireWritable(Namespace("config", "shards")) }
        shards[id.slot].state = .active
    }
}

extension BSONDocument {
    fileprivate func isEqual(to other: BSONDocument, except field: String) -> Bool {
        var (own, others) = (self, other)
        own[field] = nil
        others[field] = nil
        return own == others
    }
}

/// The validator of config.settings, as listCollections shows it on MongoDB 8.0.
enum SettingsSchema {
    /// - Throws: DocumentValidationFailure (121).
    static func validate(_ document: BSONDocument) throws(CommandError) {
        let validator = try Validator(["$jsonSchema": ["oneOf": [balancer, chunkSize, others]]])
        guard validator.accepts(document) else { throw validator.error(for: document) }
    }

    private static let flag: BSONValue = ["bsonType": "bool"]
    private static let balancer: BSONValue = [
        "properties": [
            "_id": ["enum": ["balancer"]], "mode": ["enum": ["full", "off"]], "stopped": flag,
            "activeWindow": ["bsonType": "object", "required": ["start", "stop"]],
            "_secondaryThrottle": ["oneOf": [flag, ["bsonType": "object"]]], "_waitForDelete": flag,
            "attemptToBalanceJumboChunks": flag,
        ],
        "additionalProperties": false,
    ]
    private static let chunkSize: BSONValue = [
        "properties": [
            "_id": ["enum": ["chunksize"]], "value": ["bsonType": "number", "minimum": 1, "maximum": 1024],
        ],
        "additionalProperties": false,
    ]
    private static let others: BSONValue = [
        "properties": ["_id": ["enum": ["automerge", .string(ConcernDefaults.id), "audit"]]]
    ]
}
