import QueryLanguage

extension Cluster {
    /// Whether dropping or hiding these indexes would leave a shard without a usable index on the shard key.
    func includesLastShardKeyIndex(_ indexes: [String], of name: Namespace) -> Bool {
        guard let pattern = shardKey(of: name) else { return false }
        guard rules.keepsUsableShardKeyIndex else {
            return firstShare(of: name)?.indexes.contains { !indexes.contains($0.name) && pattern.isSupported(by: $0) }
                == false
        }
        return storingShards.compactMap { self[$0].collections[name] }.contains { stored in
            let compatible = stored.storedIndexes.filter { pattern.isSupported(by: $0.spec) }
            return compatible.contains { indexes.contains($0.spec.name) }
                && !compatible.contains { !indexes.contains($0.spec.name) && !$0.spec.hidden && !$0.isMultikey }
        }
    }
}
