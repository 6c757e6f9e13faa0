import BSON

/// Groups a query's sampled executions by how frequent their values are, because a frequent value finds more documents.
///
/// A few runs from each group, weighted by its size, estimate the mean cost even if the data is skewed.
struct SampleStrata {
    private struct Stratum: Hashable {
        /// Has a digit for each value: the bit length of its frequency, or a negative one for a group of its own.
        let levels: Int
        /// -1 stands for all shards.
        var slot = -1
    }

    /// A value with this share of the executions has a group of its own.
    private static let frequentShare = 0.05

    /// For each execution, its group on each shard that it asks, followed by its group among all executions.
    private var strata: [[Stratum]] = []
    private var sizes: [Stratum: Int] = [:]
    private var runs: [Stratum: Int] = [:]

    /// - Parameter minFrequency: Less frequent values form one group.
    init(values: [[BSONValue]], shards: [[ShardID]], minFrequency: Int) {
        let places = values[0].indices.map { field in Dictionary(grouping: values.indices) { values[$0][field] } }
        for (own, asked) in zip(values, shards) {
            let levels = zip(own, places).map { value, places -> Int in
                guard let same = places[value], same.count >= minFrequency else { return 0 }
                let isFrequent = Double(same.count) >= Self.frequentShare * Double(values.count)
                return isFrequent ? -1 - same[0] : Int.bitWidth - same.count.leadingZeroBitCount
            }.reduce(0) { $0 &* 1_021 &+ $1 }
            strata.append(asked.map { Stratum(levels: levels, slot: $0.slot) } + [Stratum(levels: levels)])
        }
        for stratum in strata.joined() { sizes[stratum, default: 0] += 1 }
    }

    func represents(_ execution: Int) -> Bool { strata[execution].allSatisfy { runs[$0] != nil } }

    mutating func countRun(of execution: Int) { for stratum in strata[execution] { runs[stratum, default: 0] += 1 } }

    /// How many executions a run represents, in the order of `strata`.
    func weights(of execution: Int) -> [Double] {
        strata[execution].map { Double(sizes[$0, default: 0]) / Double(runs[$0, default: 1]) }
    }
}
