import BSON
package import QueryLanguage

extension RoutingTable {
    /// The shards that a router sends a filter to.
    ///
    /// As in mongos, a filter that is always false has no bounds and goes to all shards, and one whose bounds are empty goes
    /// to the first chunk's shard.
    func shards(matching matcher: Matcher) -> [ShardID] {
        if let key = matcher.equalities.flatMap(pattern.key(in:)) { return [shard(owning: key)] }
        guard let ranges = pattern.ranges(targetedBy: matcher) else { return chunks.shards }
        return ranges.isEmpty ? [shard(owning: pattern.globalMin.key)] : shards(owning: ranges)
    }
}

extension ShardKeyPattern {
    /// The keys whose owners get a filter; nil if it goes to all shards.
    package func ranges(targetedBy matcher: Matcher) -> [KeyRange]? {
        if matcher.root.isAlwaysFalse { return nil }
        return key(fixedBy: matcher).map { [.prefix($0)] } ?? matcher.shardKeyRanges(for: shape)
    }

    /// The one shard key that a filter can match; nil unless it has an equality on each field or on a parent of it.
    ///
    /// Both `{"home.zip": 700}` and `{home: {zip: 700}}` fix the key `{"home.zip": 1}`.
    func key(fixedBy matcher: Matcher) -> KeyString? {
        let fixed = matcher.fixedPaths()
        var values: [BSONValue] = []
        for (place, field) in fields.enumerated() {
            guard
                let (path, given) = fixed.first(where: { field.path.starts(with: $0.path.parts, by: UTF8Order.equal) })
            else { return nil }
            let inner = field.path.dropFirst(path.parts.count).reduce(Optional(given)) { $0?.document?[$1] }
            guard let value = inner, value.array == nil else { return nil }
            values.append(routed(value, at: place))
        }
        return KeyString(values, directions: [])
    }
}
