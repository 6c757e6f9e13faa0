package import BSON
import ShardStorage

/// Which shards a query asks and what it does there, averaged over a sample of its values.
package struct QueryProfile: Sendable {
    /// The executions that ask the same shards.
    package struct Route: Sendable {
        package let shards: [ShardID]
        package var share = 0.0
        package var filters: [BSONDocument] = []
    }

    package struct Plan: Sendable, Hashable {
        /// The server's `planSummary`.
        package var summary = "EOF"
        /// The first stage that the summary names.
        package var stage: String = "EOF"
        package var indexes: [String] = []
        /// The fields of the first index that the plan reads.
        package var indexFields: [String] = []
        package var sortsInMemory = false
    }

    /// The mean work of one execution on a shard.
    package struct Work: Sendable {
        /// The plan of each sampled execution.
        package var plans: [Plan] = []
        /// How many executions each of them represents.
        package var weights: [Double] = []
        package var keys = 0.0
        package var documents = 0.0
        package var sorted = 0.0
        package var returned = 0.0
        /// The share of the executions that use each index.
        package private(set) var indexShares: [(index: String, share: Double)] = []
        var executions: [SampledExecution] = []

        /// The processor time of one execution. The costs are fitted to MongoDB 8.0;
        /// `bench run query-prices` compares them.
        package var seconds: Double {
            let examining = 1.0 * keys + 0.7 * documents
            return (220 + examining + 0.1 * sorted + 1.0 * returned) / 1e6
        }

        mutating func add(_ run: Work, weight: Double) {
            plans += run.plans
            weights.append(weight)
            let count = weights.reduce(0, +) / weight
            keys += (run.keys - keys) / count
            documents += (run.documents - documents) / count
            sorted += (run.sorted - sorted) / count
            returned += (run.returned - returned) / count
        }

        mutating func countIndexShares() {
            for index in plans.flatMap(\.indexes) where !indexShares.contains(where: { $0.index == index }) {
                let weight = zip(plans, weights).reduce(0.0) { $1.0.indexes.contains(index) ? $0 + $1.1 : $0 }
                indexShares.append((index, weight / weights.reduce(0, +)))
            }
        }
    }

    package var routes: [Route] = []
    /// The filters of the routes, each with the values that were filled in.
    var samples: [(filter: BSONDocument, values: [BSONValue])] = []
    /// A larger sample than that of the routes, while the query analyzer is on.
    package var analyzedFilters: [BSONDocument] = []
    /// By shard slot.
    package var work: [Work] = []
    /// The documents that the client receives.
    package var returned = 0.0
    /// The most frequent plan.
    package var plan = Plan()
    /// The most processor time that a sampled execution takes on a shard.
    package var maxSeconds: Double = 0.0
    /// As the router sees them.
    var executions: [SampledExecution] = []

    package init() {}

    /// The mean of a figure per execution, summed over the shards that it asks.
    package func total(_ figure: (Work) -> Double) -> Double {
        let total = routes.reduce(0) { sum, route in
            sum + route.share * route.shards.reduce(0) { $0 + figure(work[$1.slot]) }
        }
        // Shares do not add up exactly, and a check may compare the result with a whole number.
        return (total * 1e9).rounded() / 1e9
    }

    func covers(_ shards: [ShardID]) -> Bool { shards.allSatisfy { !work[$0.slot].plans.isEmpty } }
}

extension QueryProfile.Plan {
    init(_ stage: PlanStage) {
        let leaves = stage.leaves
        self.init(
            summary: stage.summary, stage: leaves.map(\.name).min() ?? stage.name, indexes: stage.indexNames,
            indexFields: leaves.compactMap(\.ownScan).first?.index.key.map(\.key) ?? [],
            sortsInMemory: stage.contains("SORT"))
    }
}

/// The state of a collection that its queries' profiles depend on.
package struct ProfileBasis: Sendable {
    private struct Layout: Equatable {
        let shard: ShardID
        let uuid: [UInt8]?
        let indexes: [IndexDefinition]?
    }

    private let table: RoutingTable?
    private let isView: Bool
    private let isAnalyzed: Bool
    private var layouts: [Layout] = []
    private var sizes: [(documents: Int, writes: Int)] = []
    /// Whether one migration moves so little of the collection that it hardly changes a profile.
    package private(set) var hasSmallRanges: Bool = false

    private static let manyRanges: Int64 = 200

    package init(of name: Namespace, in cluster: Cluster) {
        table = cluster.routingTable(of: name)
        isView = cluster.catalog.views.contains(name)
        isAnalyzed = cluster.querySamplers[name]?.samplesPerSecond != nil
        var bytes: Int64 = 0
        for shard in cluster.shards(holding: name) {
            let stored = cluster.shards[shard.slot].collections[name]
            layouts.append(Layout(shard: shard, uuid: stored?.uuid, indexes: stored?.storedIndexes.map(\.definition)))
            sizes.append((stored?.count ?? 0, stored?.records.writes ?? 0))
            bytes += stored?.weightedBytes ?? 0
        }
        let ranges = cluster.catalog.collections.read(name) {
            max(Int64($0.chunks.chunks.count), bytes / cluster.catalog.rangeSizeBytes($0))
        }
        hasSmallRanges = ranges ?? 0 > Self.manyRanges
    }

    /// The share of the documents that have been written or moved since then; 1 if the indexes, the shard key or the
    /// shards have changed, or if a large range has moved.
    package func change(since earlier: ProfileBasis) -> Double {
        let isRerouted = table !== earlier.table
        let isSameKey = table?.generation == earlier.table?.generation && table?.pattern == earlier.table?.pattern
        guard !isRerouted || hasSmallRanges && isSameKey, isView == earlier.isView, layouts == earlier.layouts else {
            return 1
        }
        if isAnalyzed, !earlier.isAnalyzed { return 1 }
        var (changed, total) = (0, 0)
        for (new, old) in zip(sizes, earlier.sizes) {
            changed += max(abs(new.documents - old.documents), abs(new.writes - old.writes))
            total += old.documents
        }
        // A moved document is written on two shards.
        if isRerouted { changed = changed / 2 + 1 }
        return Double(changed) / Double(max(total, 1))
    }
}
