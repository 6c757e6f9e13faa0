package import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// Every document of a small collection, without orphans.
package struct DocumentsSnapshot: Sendable, Equatable {
    package struct Item: Sendable, Equatable {
        package let document: BSONDocument
        /// An index into `ShardingSnapshot.shards`.
        package let shard: Int
        /// An index into `KeyAxis.segments`; nil unless the collection is sharded.
        package var segment: Int?
        /// Whether `request` has inserted it, or matches it.
        package var isUsed = false
    }

    package enum Request: Sendable {
        case insert, query
    }

    package var items: [Item] = []
    /// The later of the requests on the key axis.
    package var request: Request?
}

extension Cluster {
    /// Nil if the collection is empty, has more than `limit` documents, or has any that a load has generated.
    package func documentsSnapshot(of data: ShardingSnapshot, limit: Int) -> DocumentsSnapshot? {
        guard let name = data.namespace, (1...limit).contains(data.documents) else { return nil }
        var snapshot = DocumentsSnapshot(request: data.axis.flatMap(latestRequest))
        let matcher = snapshot.request == .query ? data.axis?.query.flatMap { try? Matcher($0.filter) } : nil
        for (shard, id) in activeShards.enumerated() where data.shards[shard].documents > 0 {
            // Orphans are read too, and there can be any number of them.
            guard let stored = self[id].collections[name], stored.realCount <= 16 * limit else { return nil }
            let tree = stored.storedIndexes[0].tree
            let newestFirst = (0..<tree.count).compactMap { tree.entry(atRank: $0)?.record }.sorted(by: >)
            let inserted = snapshot.request == .insert ? data.axis?.inserted?[shard] ?? 0 : 0
            for (age, record) in newestFirst.enumerated() {
                guard let document = stored.document(RecordID(raw: record)) else { continue }
                var item = DocumentsSnapshot.Item(document: document, shard: shard)
                if let axis = data.axis, let key = try? axis.pattern.key(of: document) {
                    item.segment = axis.segments.lastIndex { $0.range.min.key <= key }
                    guard item.segment.map({ axis.segments[$0].shard }) == shard else { continue }
                    let isNew = age < inserted && shellRequests.insert?.sample.contains(key) == true
                    item.isUsed = isNew || (try? matcher?.matches(document)) == true
                }
                snapshot.items.append(item)
            }
        }
        return snapshot.items.count == data.documents ? snapshot : nil
    }

    private func latestRequest(on axis: KeyAxis) -> DocumentsSnapshot.Request? {
        guard axis.inserted != nil, let insert = shellRequests.insert else { return axis.query == nil ? nil : .query }
        return axis.query != nil && shellRequests.query?.time ?? .min > insert.time ? .query : .insert
    }
}
