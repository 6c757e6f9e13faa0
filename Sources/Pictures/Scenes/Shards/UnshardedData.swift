import ShardCluster
import Wording

/// The databases and unsharded collections that keep a shard in use besides its chunks.
struct UnshardedData: Equatable {
    /// The databases whose primary shard this is.
    private let databases: [String]
    /// The names of the unsharded collections. If there is only one, it includes its document count: "depots (12)".
    private let collections: [String]

    private static let maxNames: Int = 8

    /// Nil if the shard has no databases or unsharded collections.
    init?(on shard: ShardID, in cluster: Cluster) {
        databases = cluster.catalog.databases.filter { $0.primary == shard }.prefix(Self.maxNames).map(\.name)
        let names: [Namespace] = cluster[shard].collections.names.filter { name in
            let wasMovedHere: Bool? = cluster.catalog.collections.read(name) {
                $0.unsplittable && $0.chunks.count(on: shard) > 0
            }
            return wasMovedHere ?? (cluster.catalog.database(name.database)?.primary == shard)
        }
        collections = names.prefix(Self.maxNames).map { name in
            guard names.count == 1 else { return name.collection }
            return "\(name.collection) (\(ShardRowsDrawing.count(cluster.ownedDocuments(of: name, on: shard))))"
        }
        if databases.isEmpty, collections.isEmpty { return nil }
    }

    /// "primary shard of post; depots (12)"
    var label: String {
        let held: String = collections.joined(separator: ", ")
        guard !databases.isEmpty else { return "unsharded: " + held }
        return "primary shard of " + databases.joined(separator: ", ") + (held.isEmpty ? "" : "; " + held)
    }

    /// For a row without room for `label`.
    var shortLabel: String { databases.isEmpty ? "unsharded" : "primary" }

    /// Completes "The shard …".
    var clause: String {
        databases.isEmpty ? "still holds unsharded data" : "is still the primary shard of \(listed(databases))"
    }
}
