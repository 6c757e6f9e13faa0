import BSON
import QueryLanguage

/// `shardDistribution` of reshardCollection: the shards of the new chunks, optionally with a range each.
struct ShardDistribution {
    /// Nil for all shards that are not draining.
    var recipients: [ShardID]?
    /// Empty, or ascending and covering the key space.
    var ranges: [(range: ShardKeyRange, shard: ShardID)] = []

    var bounds: [KeyBound] { ranges.dropFirst().map(\.range.min) }

    func owner(of range: ShardKeyRange) -> ShardID? { ranges.first { $0.range.contains(range) }?.shard }
}

extension Cluster {
    /// - Throws: ShardNotFound (70), InvalidOptions (72).
    func shardDistribution(
        _ arguments: CommandArguments, _ pattern: ShardKeyPattern
    ) throws(CommandError) -> ShardDistribution {
        guard arguments["shardDistribution"] != nil else { return ShardDistribution() }
        guard arguments["zones"] == nil else {
            throw .invalidOptions("reshardCollection takes zones or shardDistribution in this cluster, not both")
        }
        var distribution = ShardDistribution(recipients: [])
        let documents = try arguments.documents("shardDistribution")
        for document in documents {
            let fields = try CommandArguments(
                statement: document, at: "reshardCollection.shardDistribution", fields: ["shard", "min", "max"])
            let shard = try findShard(fields.require(fields.string("shard"), "shard"))
            try requireNotDraining(shard)
            if distribution.recipients?.contains(shard) == false { distribution.recipients?.append(shard) }
            switch (try fields.document("min"), try fields.document("max")) {
            case (nil, nil): break
            case (let min?, let max?):
                for (name, bound) in [("min", min), ("max", max)] where bound.keys != pattern.document.keys {
                    throw .invalidOptions("ShardKeyRange \(name) should follow shard key's keyPattern")
                }
                let range = ShardKeyRange(min: try pattern.bound(min), max: try pattern.bound(max))
                distribution.ranges.append((range, shard))
            default: throw .invalidOptions("ShardKeyRange should have a pair of min/max or none of them")
            }
        }
        guard !documents.isEmpty else { throw .invalidOptions("ShardDistribution should not be empty if provided") }
        try requireFullKeyCoverage(&distribution, count: documents.count, of: pattern)
        return distribution
    }

    private func requireFullKeyCoverage(
        _ distribution: inout ShardDistribution, count: Int, of pattern: ShardKeyPattern
    ) throws(CommandError) {
        guard !distribution.ranges.isEmpty else { return }
        guard distribution.ranges.count == count else {
            throw .invalidOptions("All ShardKeyRanges should have the same min/max pattern")
        }
        distribution.ranges.sort { $0.range.min < $1.range.min }
        guard distribution.ranges.first?.range.min == pattern.globalMin else {
            throw .invalidOptions("ShardKeyRange must start at global min for the new shard key")
        }
        guard distribution.ranges.last?.range.max == pattern.globalMax else {
            throw .invalidOptions("ShardKeyRange must end at global max for the new shard key")
        }
        for (left, right) in zip(distribution.ranges, distribution.ranges.dropFirst())
        where left.range.max != right.range.min {
            throw .invalidOptions("ShardKeyRanges must be continuous")
        }
    }

    /// - Throws: ShardNotFound (70) for a shard that is being removed.
    func requireNotDraining(_ shard: ShardID) throws(CommandError) {
        guard self[shard].isDraining else { return }
        throw .shardNotFound("Shard \(self[shard].name) is currently draining")
    }
}
