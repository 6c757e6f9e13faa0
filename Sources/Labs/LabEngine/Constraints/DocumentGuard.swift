package import ShardCluster
import Signatures

/// Knows which documents are the lab's, and finds those that were lost or changed since the step began.
package struct DocumentGuard: Sendable {
    package typealias Loss = ProtectedCollection.Loss

    private struct Comparison: Sendable {
        let version: CollectionVersion
        let losses: [Loss]
    }

    private var setups: [(place: CollectionPlace, change: ProtectedCollection.SetupChange)] = []
    package private(set) var collections: [ProtectedCollection] = []
    /// The last result for each collection, which holds until the collection is written again.
    private var comparisons: [Comparison?] = []

    /// What the last `update` found.
    var losses: [Loss] { comparisons.flatMap { $0?.losses ?? [] } }

    /// The documents that a setup writes are the lab's.
    mutating func noteSetup(from versions: [(place: CollectionPlace, version: CollectionVersion)], to cluster: Cluster)
    {
        let before = Dictionary(versions.map { (cluster.current($0.place), $0.version) }) { first, _ in first }
        for place in Set(cluster.collectionPlaces).union(before.keys) {
            let change = ProtectedCollection.SetupChange(
                before: before[place] ?? .empty, after: cluster.version(of: place))
            if !change.after.isSame(as: change.before) { setups.append((place, change)) }
        }
    }

    /// Protects the lab's documents as they are now, with the exceptions of a step.
    mutating func beginStep(in cluster: Cluster, allowing allowed: [ScenarioEntry]) {
        let changes = Dictionary(grouping: setups) { cluster.current($0.place) }
        collections = cluster.collectionPlaces.compactMap { place in
            changes[place].map { ProtectedCollection(place, in: cluster, setups: $0.map(\.change), allowed: allowed) }
        }.filter { !$0.forbidden.isEmpty }
        comparisons = collections.map { _ in nil }
    }

    mutating func update(in cluster: Cluster) {
        for (index, collection) in collections.enumerated() {
            let version = cluster.version(of: collection.place)
            if let last = comparisons[index], last.version.isSame(as: version) { continue }
            let intact = comparisons[index].flatMap { $0.losses.isEmpty ? $0.version : nil }
            comparisons[index] = Comparison(version: version, losses: collection.losses(in: version, since: intact))
        }
    }

    package func losses(in cluster: Cluster) -> [Loss] {
        var copy = self
        copy.update(in: cluster)
        return copy.losses
    }
}

extension Cluster {
    var collectionVersions: [(place: CollectionPlace, version: CollectionVersion)] {
        collectionPlaces.map { ($0, version(of: $0)) }
    }
}
