import BSON
import QueryLanguage
import ShardCluster
import ShardStorage
import ShellSyntax
import SimKernel
import Wording

/// Stands in for the balancer, which would not split the little data of a test.
extension Machine {
    private static let maxSpreadCollections: Int = 4
    private static let maxSpreadDocuments: Int = 200

    /// Shards each collection, by `_id` unless it has a key, and deals its chunks to the shards. Returns why it cannot.
    mutating func spreadCollections(keepingTogether ids: [String], at span: SourceSpan) throws(Interruption) -> String?
    {
        let sandbox = try simulation(for: "testDesign", at: span)
        let names = sandbox.cluster.filledCollections
        guard names.count <= Self.maxSpreadCollections else {
            return "Your design has \(names.count) collections. Use at most \(Self.maxSpreadCollections)."
        }
        for (offset, name) in names.enumerated() {
            let collection = BSONValue.string(name.text)
            if sandbox.cluster.shardKey(of: name) == nil {
                _ = try command(["shardCollection": collection, "key": ["_id": 1]], on: "admin", at: span)
            }
            let documents = sandbox.cluster.latestDocuments(in: name, limit: Self.maxSpreadDocuments + 1)
            guard let pattern = sandbox.cluster.shardKey(of: name), documents.count <= Self.maxSpreadDocuments else {
                return "\(name) has over \(Self.maxSpreadDocuments) documents, which is more than the test can spread."
            }
            guard let points = pattern.splitPoints(between: documents, ids: ids) else {
                return "All of \(name) has one shard key value, so it can never use a second shard."
            }
            let bounds = sandbox.cluster.catalog.zones(of: name).flatMap {
                [$0.range.min.document, $0.range.max.document]
            }
            // This fails where a chunk already begins.
            for point in points + bounds { _ = send(["split": collection, "middle": .document(point)], on: "admin") }
            try dealChunks(of: name, startingAt: offset, at: span)
            if !bounds.isEmpty, pattern.isHashed || !points.isEmpty, sandbox.cluster.shards(filledWith: name).count == 1
            {
                return "The zones keep all of \(name) on one shard, so it can never use a second one."
            }
        }
        return nil
    }

    /// Moves each chunk to the next shard that its zone allows.
    private mutating func dealChunks(of name: Namespace, startingAt offset: Int, at span: SourceSpan)
        throws(Interruption)
    {
        let cluster = try simulation(for: "testDesign", at: span).cluster
        let zones = cluster.catalog.zones(of: name)
        let chunks = cluster.catalog.collections[name].map { Array($0.chunks.chunks) } ?? []
        for (index, chunk) in chunks.enumerated() {
            let zone = zones.first { $0.range.contains(chunk.min.key) }?.zone
            let shards = cluster.activeShards.filter { shard in zone.map(cluster[shard].zones.contains) ?? true }
            guard !shards.isEmpty, case let shard = shards[(index + offset) % shards.count], shard != chunk.shard else {
                continue
            }
            let move: BSONDocument = [
                "moveRange": .string(name.text), "min": .document(chunk.min.document),
                "max": .document(chunk.max.document),
                "toShard": .string(cluster[shard].name), "waitForDelete": true,
            ]
            _ = try command(move, on: "admin", at: span)
        }
    }
}

extension Cluster {
    /// The collections that have documents, in alphabetical order.
    var filledCollections: [Namespace] {
        collectionPlaces.filter { $0.set == nil }.map(\.namespace).sorted().filter { !shards(filledWith: $0).isEmpty }
    }

    fileprivate func shards(filledWith name: Namespace) -> [ShardID] {
        activeShards.filter { ownedDocuments(of: name, on: $0) > 0 }
    }
}

extension ShardKeyPattern {
    /// The keys at which the documents of another id begin; nil if several ids share the only key.
    fileprivate func splitPoints(between documents: [BSONDocument], ids: [String]) -> [BSONDocument]? {
        let rows = documents.compactMap { document -> (key: KeyBound, ids: [String])? in
            let text = ExtendedJSON.relaxed(.document(document))
            guard let key = try? extract(from: document) else { return nil }
            let start = key.first?.value.string?.lowercased() ?? ""
            return (KeyBound(key), ids.filter { text.contains($0) || start.hasPrefix($0.lowercased()) })
        }.sorted { $0.key < $1.key }
        guard Set(rows.flatMap(\.ids)).count < 2 || rows.first?.key != rows.last?.key else { return nil }
        // A hashed key's chunks exist already.
        guard !isHashed else { return [] }
        // The key's first field may stand for an id, for example as a number.
        let hasOwnIDs = rows.first?.key.document.first?.value != rows.last?.key.document.first?.value
        return zip(rows, rows.dropFirst()).compactMap { previous, row in
            guard previous.key != row.key, row.ids.isEmpty || row.ids != previous.ids else { return nil }
            let hasSameStart = row.key.document.first?.value == previous.key.document.first?.value
            if hasOwnIDs, hasSameStart, row.ids.isEmpty || previous.ids.isEmpty { return nil }
            var point = BSONDocument()
            var isDistinct = false
            for (field, before) in zip(row.key.document, previous.key.document) {
                point.append(field.key, isDistinct ? .minKey : field.value.prefix(through: row.ids.first))
                if field.value != before.value { isDistinct = true }
            }
            return point
        }
    }
}

extension BSONValue {
    /// Shortens a key such as "Ada/3" or { customer: "Ada", n: 3 } to its id, so that new documents stay with it.
    fileprivate func prefix(through id: String?) -> BSONValue {
        guard let id else { return self }
        if let text = string, let range = text.firstRange(of: id) { return .string(String(text[..<range.upperBound])) }
        if let text = string, text.lowercased().hasPrefix(id.lowercased()) {
            return .string(String(text.prefix(id.count)))
        }
        guard let document, let name = document.firstKey, document[name]?.string == id else { return self }
        return .document([name: .string(id)])
    }
}
