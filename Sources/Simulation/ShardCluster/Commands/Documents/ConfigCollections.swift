import BSON
import QueryLanguage

/// Writes to the config database: the settings, `noBalance` of a collection, `jumbo` of a chunk, `draining` of a shard.
extension Cluster {
    mutating func insertConfig(_ document: BSONDocument, into name: Namespace) throws(CommandError) {
        guard name.collection == "settings" else { return try requireWritable(name) }
        if let id = document["_id"], catalog.settings.documents.contains(where: { $0["_id"] == id }) {
            throw .duplicateKey(
                "E11000 duplicate key error collection: config.settings index: _id_ dup key: { _id: \(id.serverText) }",
                pattern: ["_id": 1], value: ["_id": id])
        }
        try writeSetting(document)
    }

    /// Updates the matching documents, or inserts one.
    mutating func updateConfig(
        _ name: Namespace, _ statement: UpdateStatement, _ batch: inout WriteBatch, index: Int
    ) throws(CommandError) {
        let editsShards = name.collection == "shards" && !statement.isUpsert
        guard editsShards || ["settings", "collections", "chunks"].contains(name.collection) else {
            return try requireWritable(name)
        }
        var documents = configDocuments(name.collection) ?? []
        if let order = statement.sort { documents = try SortPattern(order).sorted(documents) }
        for document in documents where try statement.matcher.matches(document) {
            let changed = try statement.update.apply(
                to: document, matchedBy: statement.matcher, constants: statement.constants)
            if changed != document {
                switch name.collection {
                case "settings": try writeSetting(changed)
                case "chunks": try writeChunk(changed, over: document)
                case "shards": try writeShard(changed, over: document)
                default: try writeCollectionOptions(changed, over: document)
                }
                batch.modified += 1
            }
            batch.matched += 1
            if !statement.isMulti { return }
        }
        guard batch.matched == 0, statement.isUpsert, name.collection == "settings" else { return }
        let document = try statement.newDocument()
        try writeSetting(document)
        batch.matched += 1
        batch.upserted.append(["index": .int32(Int32(clamping: index)), "_id": document["_id"] ?? .null])
    }

    mutating func deleteConfig(_ name: Namespace, _ matcher: Matcher, limit: Int) throws(CommandError) -> Int {
        guard name.collection == "settings" else {
            try requireWritable(name)
            return 0
        }
        var deleted = 0
        for document in catalog.settings.documents where try matcher.matches(document) {
            guard limit == 0 || deleted < limit else { break }
            if let id = document["_id"]?.string { removeSetting(id) }
            deleted += 1
        }
        return deleted
    }
}
