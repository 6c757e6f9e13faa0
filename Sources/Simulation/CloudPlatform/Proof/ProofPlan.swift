/// How much a run inserts, and when it asks for shards.
struct ProofPlan: Sendable, Hashable {
    let rounds: Int
    let batchesPerRound: Int
    /// Whether the learner adds the shards.
    let manual: Bool

    /// The proof's defaults: ten rounds of a hundred batches.
    static let defaultRounds = 10
    static let defaultBatches = 100
    /// Ten times what the proof's own README promises.
    static let batchLimit = 100_000

    static let batch: Int64 = 100_000
    static let firstShards = 2
    static let shardsAfterRound = [3, 3, 3, 4, 4, 4, 4, 4, 4]

    var batches: Int { rounds * batchesPerRound }

    /// The number of batches between recordings of chunk counts and disk sizes, each of which also saves the result.
    var interval: Int { max(1, min(batchesPerRound, max(10, batches / 100))) }

    /// The shard count that an automatic run requests after a round (counted from 1); nil if it requests none.
    func shards(afterRound round: Int) -> Int? {
        guard !manual, round < rounds, Self.shardsAfterRound.indices.contains(round - 1) else { return nil }
        return Self.shardsAfterRound[round - 1]
    }
}
