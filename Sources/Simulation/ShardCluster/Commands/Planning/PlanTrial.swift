import BSON
import QueryLanguage
import ShardStorage

/// Chooses among plans as the server's multi-planner does: all run for the same number of works, until one finishes
/// or has a first batch, and the one with the most results per work wins.
struct PlanTrial {
    private static let maxWorks = 10_000
    /// Each work may test the whole filter, so a large filter gets a shorter trial.
    private static let maxTestedTerms = 4_000_000

    /// The position of the winner.
    let best: Int

    init(_ plans: [PlanStage], of planner: TrialPlanner) throws(CommandError) {
        guard plans.count > 1 else {
            best = 0
            return
        }
        let (budget, results) = (StepBudget(), min(planner.query.limit ?? .max, CrudLimits.firstBatch))
        func run(_ plan: PlanStage, works: Int) throws(CommandError) -> PlanRun {
            try PlanRun(plan, on: planner.part, of: planner.source, budget, maxWorks: works, maxResults: results)
        }
        // The rounds grow, so that a slow plan never runs much longer than the fastest.
        var runs: [PlanRun] = []
        var works = 0
        let limit = min(max(Self.maxTestedTerms / planner.query.matcher.root.termCount, 16), Self.maxWorks)
        let rounds = [16, 128, 1_024].filter { $0 < limit } + [limit]
        for round in rounds where !runs.contains(where: \.isFinished) {
            works = round
            runs = []
            for plan in plans {
                runs.append(try run(plan, works: works))
                works = runs[runs.count - 1].works
            }
        }
        for place in plans.indices where runs[place].works > works { runs[place] = try run(plans[place], works: works) }
        let tied = Self.highest(of: Array(plans.indices)) { place in
            let returned = runs[place].figures.returned
            let isAtEnd = runs[place].isFinished && returned < CrudLimits.firstBatch
            return [isAtEnd ? 1 : 0, returned, ["FETCH", "SORT"].count { !plans[place].contains($0) }]
        }
        let haveSameStages = tied.allSatisfy { plans[$0].stageNames == plans[tied[0]].stageNames }
        let winners = Self.highest(of: tied) { place in
            let (scans, documents) = (plans[place].scans, -runs[place].figures.totalDocuments)
            return (haveSameStages ? scans.flatMap(\.tightness) : []) + [documents]
        }
        best = winners[0]
    }

    /// The places with the highest score, whose criteria are in order of importance.
    private static func highest(of places: [Int], by score: (Int) -> [Int]) -> [Int] {
        guard places.count > 1 else { return places }
        let scores = places.map(score)
        let highest = scores.max { $0.lexicographicallyPrecedes($1) }
        return zip(places, scores).filter { $0.1 == highest }.map(\.0)
    }
}

extension PlanStage {
    fileprivate var stageNames: [String] { [name] + inputs.flatMap(\.stageNames) }
}

extension IndexScan {
    /// The numbers of leading fields with one value, with lists of values, with two ends and with any bounds. After
    /// those, a shorter key is better.
    fileprivate var tightness: [Int] {
        let bounded = intervals.prefix { $0 != [.all] }
        let closed = bounded.prefix { intervals in
            [intervals.first?.low, intervals.last?.high].allSatisfy { (end: BSONValue?) in
                end != .minKey && end != .maxKey && end?.double?.isInfinite != true
            }
        }
        return [
            bounded.prefix(while: \.isOnePoint).count, bounded.prefix(while: \.arePoints).count, closed.count,
            bounded.count, -index.key.count,
        ]
    }
}
