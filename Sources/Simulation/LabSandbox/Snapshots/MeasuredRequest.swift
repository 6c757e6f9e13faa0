package import ShardCluster
package import Signatures

/// A request that the shell's `measureRequest` has run on a copy of the cluster.
package final class MeasuredRequest: Sendable {
    package typealias Measure = CostMeasure

    package let title: String
    package let costs: [Measure: Int]
    package let budget: [Measure: Int]
    /// Nil if it returned what it should, within its budget.
    package let problem: String?
    package let accesses: AccessLog
    /// The copy, after the request.
    package let cluster: Cluster
    private let origin: [CollectionPlace: CollectionVersion]

    /// - Parameter original: The cluster from which the copy was made.
    package init(
        title: String, costs: [Measure: Int], budget: [Measure: Int], problem: String?, accesses: AccessLog,
        cluster: Cluster, original: Cluster
    ) {
        self.title = title
        self.costs = costs
        self.budget = budget
        self.problem = problem
        self.accesses = accesses
        self.cluster = cluster
        origin = Dictionary(uniqueKeysWithValues: original.collectionPlaces.map { ($0, original.version(of: $0)) })
    }

    /// Whether a cluster still has the documents that the copy began with.
    package func isCurrent(in cluster: Cluster) -> Bool {
        let places = cluster.collectionPlaces
        return places.count == origin.count
            && places.allSatisfy { origin[$0]?.isSame(as: cluster.version(of: $0)) ?? false }
    }
}

extension AccessLog {
    /// If not, its count is only a lower bound, which cannot show that a budget was met.
    package func isComplete(for measure: CostMeasure) -> Bool {
        switch measure {
        case .commands, .shards: true
        case .documentsRead, .bytesRead: !missesReads
        case .documentsWritten, .bytesWritten: !missesWrites
        }
    }
}
