import BSON
import QueryLanguage
import ShardCluster

extension RemoteCatalog {
    /// `cluster.chunks`: reads the whole index of the shard key. Bytes follow from the average size of a document.
    func measuredChunks(of name: Namespace) throws(ShellError) -> [BSONDocument] {
        _ = try shardList()
        guard let entry = try config("collections", where: ["_id": .string(name.text)]).first,
            entry["unsplittable"]?.truthy != true
        else {
            let message = "Collection \(name.text) is not sharded."
            throw ShellError(
                server: ["errmsg": .string(message), "code": 118, "codeName": "NamespaceNotSharded"], at: nil)
        }
        let shares: [Share] = try shares().filter { $0.namespace == name.text }
        // dataSize also counts orphaned documents, so it is only used if there are none.
        let hasOrphans: Bool = shares.contains { $0.orphaned.documents > 0 }
        var result: [BSONDocument] = []
        for chunk in try chunks(of: entry) {
            var document: BSONDocument = [
                "min": chunk["min"] ?? .null, "max": chunk["max"] ?? .null, "shard": chunk["shard"] ?? .null,
            ]
            let count: Int64 = try count(chunk, of: name, key: entry["key"] ?? .null, skipsOrphans: hasOrphans)
            let owned: Amount = shares.first { $0.shard == chunk["shard"]?.string }?.owned ?? Amount()
            let bytes: Double = Double(count) * Double(owned.bytes) / Double(max(owned.documents, 1))
            document.append("documents", .int64(count))
            document.append("bytes", .int64(Int64(exactly: bytes.rounded()) ?? 0))
            if chunk["jumbo"]?.truthy == true { document.append("jumbo", true) }
            result.append(document)
        }
        return result
    }

    private func count(
        _ chunk: BSONDocument, of name: Namespace, key: BSONValue, skipsOrphans: Bool
    ) throws(ShellError) -> Int64 {
        let (min, max): (BSONValue, BSONValue) = (chunk["min"] ?? .null, chunk["max"] ?? .null)
        guard skipsOrphans else {
            let size: BSONDocument = [
                "dataSize": .string(name.text), "keyPattern": key, "min": min, "max": max, "estimate": true,
            ]
            return try command(size, on: name.database)["numObjects"].count
        }
        var keyOnly: BSONDocument = ["_id": 0]
        for field in key.document?.keys ?? [] { keyOnly[field] = 1 }
        let find: BSONValue = [
            "find": .string(name.collection), "min": min, "max": max, "hint": key, "projection": .document(keyOnly),
        ]
        let plan: BSONDocument = try command(["explain": find, "verbosity": "executionStats"], on: name.database)
        return (plan["executionStats"]?.document?["nReturned"]).count
    }

    /// `cluster.where` without a filter, from the shards' counters.
    func documentsByShard(of name: Namespace) throws(ShellError) -> BSONDocument {
        let shards: [Shard] = try shardList()
        let stats: BSONDocument? = try command(["collStats": .string(name.collection)], on: name.database)["shards"]?
            .document
        return BSONDocument(
            shards.map { shard in
                let own: BSONDocument = stats?[shard.name]?.document ?? [:]
                return (shard.name, .int64(own["count"].count &- own["numOrphanDocs"].count))
            })
    }
}
