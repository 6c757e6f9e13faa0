import BSON
import QueryLanguage
import ShardStorage

/// How sampled queries would be routed by a shard key.
struct QueryDistribution {
    private enum Routing {
        case singleShard, multiShard, scatterGather
    }

    private let pattern: ShardKeyPattern
    private let samples: [SampledQuery]
    private let routings: [(routing: Routing, ranges: [KeyRange])]
    /// Ranges of the key that hold about the same number of documents.
    private let parts: [KeyRange]

    /// analyzeShardKeyNumRanges.
    private static let partCount = 100

    init(
        _ samples: [SampledQuery], _ pattern: ShardKeyPattern, _ constants: ExpressionConstants,
        of donors: [(shard: ShardID, stored: StoredCollection)]
    ) {
        self.pattern = pattern
        self.samples = samples
        routings = samples.map { sample in
            guard let ranges = try? sample.ranges(of: pattern, constants) else { return (.scatterGather, [.all]) }
            guard let first = ranges.first else { return (.multiShard, [.prefix(pattern.globalMin.key)]) }
            if first.low < KeyString(.minKey).afterPrefix, first.high > KeyString(.maxKey) {
                return (.scatterGather, [.all])
            }
            return (ranges == [.prefix(first.low)] ? .singleShard : .multiShard, ranges)
        }
        let points = (try? ReshardedData(donors, keyedBy: pattern))?.pointsBySize(Self.partCount - 1) ?? []
        let bounds = [pattern.globalMin] + points.sorted() + [pattern.globalMax]
        parts = zip(bounds, bounds.dropFirst()).map { pattern.keyRange(ShardKeyRange(min: $0, max: $1)) }
    }

    /// `readDistribution` for samples of reads.
    func reads(by commands: [String]) -> BSONDocument {
        var report = sampleSize(by: commands)
        if !samples.isEmpty { report.append(fieldsOf: shares("Reads")) }
        return report
    }

    /// `writeDistribution` for samples of writes.
    func writes(by commands: [String]) -> BSONDocument {
        var report = sampleSize(by: commands)
        guard !samples.isEmpty else { return report }
        report.append(fieldsOf: shares("Writes"))
        let isWithoutKey = routings.map { $0.routing != .singleShard }
        report.append("percentageOfShardKeyUpdates", percentage { samples[$0].changes(pattern) })
        report.append(
            "percentageOfSingleWritesWithoutShardKey", percentage { isWithoutKey[$0] && !samples[$0].isMulti })
        report.append(
            "percentageOfMultiWritesWithoutShardKey", percentage { isWithoutKey[$0] && samples[$0].isMulti })
        return report
    }

    private func sampleSize(by commands: [String]) -> BSONDocument {
        var sizes: BSONDocument = ["total": .int64(Int64(samples.count))]
        for name in commands { sizes.append(name, .int64(Int64(samples.count { $0.commandName == name }))) }
        return ["sampleSize": .document(sizes)]
    }

    private func shares(_ kind: String) -> BSONDocument {
        let counts = parts.map { part in
            BSONValue.int64(
                Int64(routings.count { $0.ranges.contains { !$0.intersection(part).isEmpty } }))
        }
        return [
            "percentageOfSingleShard\(kind)": percentage { routings[$0].routing == .singleShard },
            "percentageOfMultiShard\(kind)": percentage { routings[$0].routing == .multiShard },
            "percentageOfScatterGather\(kind)": percentage { routings[$0].routing == .scatterGather },
            "num\(kind)ByRange": .array(counts),
        ]
    }

    private func percentage(_ isCounted: (Int) -> Bool) -> BSONValue {
        .double(Double(samples.indices.count(where: isCounted)) * 100 / Double(samples.count))
    }
}
