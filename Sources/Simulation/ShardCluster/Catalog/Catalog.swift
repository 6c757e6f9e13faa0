package import BSON
import ShardStorage
package import SimKernel

/// The data of the config database.
package struct Catalog: Sendable {
    package let clusterID: ObjectID
    /// Sorted by name.
    package private(set) var databases: [DatabaseEntry] = []
    /// Database names keyed by their lowercase form. No two databases may differ only in case.
    private var namesInLowerCase: [String: String] = [:]
    package var collections = NamespaceMap<CollectionEntry>()
    package var views = NamespaceMap<ViewDefinition>()
    package var zones: [ZoneRange] = []
    package var settings = ClusterSettings()
    package var defaultMaxTime = DefaultMaxTime()
    package var changelog = PersistentArray<ChangelogEntry>()
    package var actionlog = PersistentArray<ChangelogEntry>()

    package init(clusterID: ObjectID) { self.clusterID = clusterID }

    package func database(_ name: String) -> DatabaseEntry? { place(of: name).map { databases[$0] } }

    /// The database whose name differs at most in case.
    package func similarDatabase(_ name: String) -> String? { namesInLowerCase[name.lowercased()] }

    private func place(of name: String) -> Int? {
        let place = databases.partitioningIndex { $0.name >= name }
        return place < databases.count && databases[place].name.hasSameBytes(as: name) ? place : nil
    }

    package mutating func insert(_ entry: DatabaseEntry) {
        databases.insert(entry, at: databases.partitioningIndex { $0.name > entry.name })
        namesInLowerCase[entry.name.lowercased()] = entry.name
    }

    package mutating func removeDatabase(_ name: String) {
        guard let place = place(of: name) else { return }
        databases.remove(at: place)
        namesInLowerCase[name.lowercased()] = nil
        for view in views.names where view.database == name { views[view] = nil }
    }

    package mutating func setPrimary(of name: String, to shard: ShardID) {
        guard let index = place(of: name) else { return }
        databases[index].primary = shard
        databases[index].lastMod += 1
    }

    /// The zones of one collection, in the order of their ranges.
    package func zones(of name: Namespace) -> [ZoneRange] { zones.filter { $0.namespace == name } }

    /// The collection's own `chunkSize` or the cluster's.
    package func rangeSizeBytes(_ collection: CollectionEntry) -> Int64 {
        collection.maxChunkSizeBytes ?? settings.rangeSizeBytes
    }
}
