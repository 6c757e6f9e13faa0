import BSON
import QueryLanguage

extension Cluster {
    /// The number of initial chunks without `createsChunksLikeServer`.
    func legacyChunkCount(_ wanted: Int64, _ pattern: ShardKeyPattern, empty: Bool) throws(CommandError) -> Int {
        let recipients = activeShards.filter { !self[$0].isDraining }.count
        guard wanted != 0 else { return pattern.isHashed && empty ? max(1, recipients) : 1 }
        guard pattern.isHashed, empty else {
            throw .invalidOptions("numInitialChunks needs a hashed shard key and an empty collection.")
        }
        guard wanted > 0, wanted < Int64(InitialChunks.maxPerShard * recipients) else {
            throw .badValue("numInitialChunks must be from 1 to less than \(InitialChunks.maxPerShard) for each shard")
        }
        return Int(wanted)
    }

    /// Shards an empty collection by a hashed field into many chunks, for benchmarks and swarms. MongoDB 8.0 has no command
    /// for this, so it runs under the last rules that applied `numInitialChunks`.
    package mutating func shardCollection(_ name: Namespace, hashing field: String, chunks: Int) -> CommandOutcome {
        let current = rules
        defer { rules = current }
        rules = ClusterRules(behaviour: 11)
        let key = BSONDocument([(field, "hashed")])
        return begin(
            ["shardCollection": .string(name.text), "key": .document(key), "numInitialChunks": .integer(chunks)],
            database: "admin")
    }
}
