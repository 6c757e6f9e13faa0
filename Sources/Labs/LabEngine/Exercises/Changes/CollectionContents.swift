package import BSON
import LabShell
import QueryLanguage
package import ShardCluster
import ShardStorage

/// A collection or a view as clients see it. It reads the shards' storage, so it needs no login and no virtual time.
package struct CollectionContents {
    private let name: Namespace
    private let cluster: Cluster
    private let parts: [(stored: StoredCollection, orphans: [ShardKeyRange])]

    package init(_ name: Namespace, in cluster: Cluster) {
        self.name = name
        self.cluster = cluster
        parts = cluster.shards(holding: name).compactMap { shard in
            cluster[shard].collections[name].map { ($0, cluster.hiddenRanges(of: name, on: shard) ?? []) }
        }
    }

    package static func names(in cluster: Cluster) -> [Namespace] {
        (cluster.databaseNames.flatMap(cluster.namespaces) + cluster.catalog.views.names).filter {
            $0.database != "config" && !$0.collection.hasPrefix("system.")
        }
    }

    /// One document with the name, the options and the shard key; empty if the collection does not exist.
    var definition: [BSONDocument] {
        let view = cluster.catalog.views[name]
        guard view != nil || !parts.isEmpty else { return [] }
        var row: BSONDocument = ["name": .string(name.collection)]
        row.append(fieldsOf: view?.options ?? parts[0].stored.options?.document ?? [:])
        return [row.setting("shardKey", cluster.shardKey(of: name).map { Self.ordered($0.document) })]
    }

    /// Leaves out the `_id` index, and options that have no effect.
    var indexes: [BSONDocument] {
        (parts.first?.stored.indexes ?? []).dropFirst().map { index in
            var index = index
            index.background = nil
            index.showsSparse = false
            return index.document.setting("v", nil).setting("key", Self.ordered(index.key))
        }
    }

    /// Nil if there are too many to compare.
    package var documents: [BSONDocument]? { documents(max: Shell.maxResultRows) }

    /// Nil if there are more.
    func documents(max: Int) -> [BSONDocument]? {
        guard parts.reduce(0, { $0 + $1.stored.count }) <= max else { return nil }
        let pattern = cluster.shardKey(of: name)
        var documents: [BSONDocument] = []
        for (stored, orphans) in parts {
            try? stored.forEach(.collectionScan) { _, document in
                let isOrphan = orphans.contains { range in
                    (try? pattern?.key(of: document)).map { range.contains($0) } == true
                }
                if !isOrphan { documents.append(document) }
                return true
            }
        }
        return documents
    }

    /// Whether any document may have changed. It reads none of them.
    func hasWrites(since earlier: CollectionContents) -> Bool {
        !parts.elementsEqual(earlier.parts) { new, old in
            new.stored.uuid == old.stored.uuid && new.stored.records.writes == old.stored.records.writes
                && new.stored.bulk.runs == old.stored.bulk.runs
        }
    }

    /// A key pattern is compared as text, because the order of its fields counts.
    private static func ordered(_ key: BSONDocument) -> BSONValue { .javascript(ResultTable.text(.document(key))) }
}
