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
            // This fails where a chunk already begins.
            for point in points { _ = send(["split": collection, "middle": .document(point)], on: "admin") }
            let shards = sandbox.cluster.activeShards
            let chunks = sandbox.cluster.catalog.collections[name].map { Array($0.chunks.chunks) } ?? []
            for (index, chunk) in chunks.enumerated() {
                let shard = shards[(index + offset) % shards.count]
                guard shard != chunk.shard else { continue }
                let move: BSONDocument = [
                    "moveRange": collection, "min": .document(chunk.min.document), "max": .document(chunk.max.document),
                    "toShard": .string(sandbox.cluster[shard].name), "waitForDelete": true,
                ]
                _ = try command(move, on: "admin", at: span)
            }
        }
        // The balancer enforces zones.
        if !sandbox.cluster.catalog.zones.isEmpty {
            _ = try command(["balancerStart": 1], on: "admin", at: span)
            try wait(.seconds(120 as Int64), at: span)
        }
        return nil
    }
}

extension Cluster {
    /// The collections that have documents, in alphabetical order.
    var filledCollections: [Namespace] {
        collectionPlaces.filter { $0.set == nil }.map(\.namespace).sorted().filter { name in
            activeShards.contains { ownedDocuments(of: name, on: $0) > 0 }
        }
    }
}

extension ShardKeyPattern {
    /// The keys at which the documents of another id begin; nil if several ids share the only key.
    fileprivate func splitPoints(between documents: [BSONDocument], ids: [String]) -> [BSONDocument]? {
        let rows = documents.compactMap { document -> (key: KeyBound, ids: [String])? in
            let text = ExtendedJSON.relaxed(.document(document))
            return (try? extract(from: document)).map { (KeyBound($0), ids.filter(text.contains)) }
        }.sorted { $0.key < $1.key }
        guard Set(rows.flatMap(\.ids)).count < 2 || rows.first?.key != rows.last?.key else { return nil }
        // A hashed key's chunks exist already.
        guard !isHashed else { return [] }
        return zip(rows, rows.dropFirst()).compactMap { previous, row in
            guard previous.key != row.key, row.ids.isEmpty || row.ids != previous.ids else { return nil }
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
        guard let document, let name = document.firstKey, document[name]?.string == id else { return self }
        return .document([name: .string(id)])
    }
}
