/// The command-line arguments of `python3 shard_test.py`.
struct ProofInvocation: Sendable, Hashable {
    let plan: ProofPlan
    let config: String

    struct Usage: Error, Hashable {
        private let problem: String

        init(_ problem: String) { self.problem = problem }

        func message(version: Int) -> String {
            let added = version > 1 ? " [--keep] [--clients N]" : ""
            return "usage: shard_test.py [-h] [--manual]\(added) [--rounds N] [--batches N] --config FILE\n"
                + "shard_test.py: error: \(problem)"
        }
    }

    static func parse(_ words: [String], version: Int) -> Result<ProofInvocation, Usage> {
        var rest = words[...]
        var manual = false
        var keepsCollection = false
        var clients = 1
        var config: String?
        var rounds = ProofPlan.defaultRounds
        var batches = ProofPlan.defaultBatches
        while let word = rest.popFirst() {
            switch word {
            case "--manual": manual = true
            case "--keep" where version > 1: keepsCollection = true
            case "--clients" where version > 1:
                guard let number = rest.popFirst().flatMap({ Int($0) }), (1...ProofPlan.clientLimit).contains(number)
                else {
                    return .failure(Usage("argument --clients: expected a number from 1 to \(ProofPlan.clientLimit)"))
                }
                clients = number
            case "--config":
                guard let name = rest.popFirst() else {
                    return .failure(Usage("argument --config: expected one argument"))
                }
                config = name
            case "--rounds", "--batches":
                guard let number = rest.popFirst().flatMap({ Int($0) }), (1...ProofPlan.batchLimit).contains(number)
                else {
                    return .failure(Usage("argument \(word): expected a number from 1 to \(ProofPlan.batchLimit)"))
                }
                if word == "--rounds" { rounds = number } else { batches = number }
            default: return .failure(Usage("unrecognized arguments: \(word)"))
            }
        }
        guard let config else { return .failure(Usage("the following arguments are required: --config")) }
        guard rounds <= ProofPlan.batchLimit / batches else {
            return .failure(Usage("at most \(ProofPlan.batchLimit) batches in all"))
        }
        let plan = ProofPlan(
            rounds: rounds, batchesPerRound: batches, manual: manual, keepsCollection: keepsCollection,
            finalClients: clients)
        return .success(ProofInvocation(plan: plan, config: config))
    }
}

/// How much a run inserts, and when it asks for shards.
struct ProofPlan: Sendable, Hashable {
    let rounds: Int
    let batchesPerRound: Int
    /// Whether the learner adds the shards.
    let manual: Bool
    let keepsCollection: Bool
    let finalClients: Int

    /// The proof's defaults: ten rounds of a hundred batches.
    static let defaultRounds = 10
    static let defaultBatches = 100
    /// Ten times what the proof's own README promises.
    static let batchLimit = 100_000
    static let clientLimit = 16

    static let batch: Int64 = 100_000
    static let firstShards = 2
    static let shardsAfterRound = [3, 3, 3, 4, 4, 4, 4, 4, 4]

    var batches: Int { rounds * batchesPerRound }

    /// The number of batches between recordings of chunk counts and disk sizes, each of which also saves the result.
    var interval: Int { max(1, min(batchesPerRound, max(10, batches / 100))) }

    /// The clients grow evenly, and reach `finalClients` by the last round. Rounds are counted from 1.
    func clients(inRound round: Int) -> Int { 1 + (min(round, rounds) * finalClients - 1) / rounds }

    /// The shard count that an automatic run requests after a round (counted from 1); nil if it requests none.
    func shards(afterRound round: Int) -> Int? {
        guard !manual, round < rounds, Self.shardsAfterRound.indices.contains(round - 1) else { return nil }
        return Self.shardsAfterRound[round - 1]
    }
}
