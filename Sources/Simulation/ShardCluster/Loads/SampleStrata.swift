import BSON

/// Groups a query's sampled executions by how frequent their values are, because a frequent value finds more documents.
///
/// A few runs from each group, weighted by its size, estimate the mean cost even if the data is skewed.
struct SampleStrata {
    /// A value with this share of the executions has a group of its own.
    private static let frequentShare = 0.05

    /// For each execution, its group on each shard that it asks, followed by its group among all executions.
    private var strata: [[Int]] = []
    private var sizes: [Int] = []
    private var runs: [Int] = []

    /// - Parameter minFrequency: Less frequent values form one group.
    init(values: [[BSONValue]], shards: [[ShardID]], minFrequency: Int) {
        // A key has a digit for each value: the bit length of its frequency, or a negative one for a group of its own.
        var keys = [Int](repeating: 0, count: values.count)
        for field in values[0].indices {
            var firsts = [BSONValue: Int](minimumCapacity: values.count)
            var counts = [Int](repeating: 0, count: values.count)
            var origins: [Int] = []
            for place in values.indices {
                let first = firsts[values[place][field]] ?? place
                if first == place { firsts[values[place][field]] = place }
                counts[first] += 1
                origins.append(first)
            }
            for (place, first) in origins.enumerated() {
                let isFrequent = Double(counts[first]) >= Self.frequentShare * Double(values.count)
                let level = isFrequent ? -1 - first : Int.bitWidth - counts[first].leadingZeroBitCount
                keys[place] = keys[place] &* 1_021 &+ (counts[first] < minFrequency ? 0 : level)
            }
        }
        // Each key has a group for each shard slot, and a last one for all shards.
        let width = shards.joined().reduce(0) { max($0, $1.slot) } + 2
        var starts: [Int: Int] = [:]
        for (key, asked) in zip(keys, shards) {
            let start = starts[key] ?? sizes.count
            if start == sizes.count {
                starts[key] = start
                sizes += repeatElement(0, count: width)
            }
            let own = (0...asked.count).map { (index: Int) -> Int in
                start + (index < asked.count ? asked[index].slot : width - 1)
            }
            for stratum in own { sizes[stratum] += 1 }
            strata.append(own)
        }
        runs = [Int](repeating: 0, count: sizes.count)
    }

    func represents(_ execution: Int) -> Bool { strata[execution].allSatisfy { runs[$0] > 0 } }

    mutating func countRun(of execution: Int) { for stratum in strata[execution] { runs[stratum] += 1 } }

    /// How many executions a run represents, in the order of `strata`.
    func weights(of execution: Int) -> [Double] {
        strata[execution].map { Double(sizes[$0]) / Double(runs[$0]) }
    }
}
