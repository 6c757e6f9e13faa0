import BSON
import QueryLanguage

/// Chooses among plans as the server's multi-planner does: all run for the same number of works, until one finishes
/// or has a first batch, and the one with the most results per work wins.
struct PlanTrial {
    private static let maxWorks = 10_000

    let winner: PlanStage
    let rejected: [PlanStage]

    init(_ plans: [PlanStage], limit: Int?, on part: ReadSource.Part, of source: ReadSource) throws(CommandError) {
        guard plans.count > 1 else {
            (winner, rejected) = (plans.first ?? .empty, [])
            return
        }
        let (budget, results) = (StepBudget(), min(limit ?? .max, CrudLimits.firstBatch))
        var works = Self.maxWorks
        for plan in plans {
            works = try PlanRun(plan, on: part, of: source, budget, maxWorks: works, maxResults: results).works
        }
        var scores: [Score] = []
        for plan in plans {
            let run = try PlanRun(plan, on: part, of: source, budget, maxWorks: works, maxResults: results)
            scores.append(Score(plan, run))
        }
        let best = scores.indices.reduce(0) { scores[$1].beats(scores[$0]) ? $1 : $0 }
        winner = plans[best]
        rejected = plans.indices.filter { $0 != best }.map { plans[$0] }
    }

    /// The criteria, in order of importance.
    private struct Score {
        private let values: [Int]

        init(_ plan: PlanStage, _ run: PlanRun) {
            let isAtEnd = run.isFinished && run.figures.returned < CrudLimits.firstBatch
            let savedStages = ["FETCH", "SORT"].count { !plan.contains($0) }
            let bounds = plan.scans.first?.bounds
            let isByID = plan.scans.first?.index.name == IndexSpec.id.name && bounds?.pointFields == 1
            values = [
                isAtEnd ? 1 : 0, run.figures.returned, savedStages, -run.figures.totalDocuments, isByID ? 1 : 0,
                bounds?.rangedFields ?? 0, bounds?.pointFields ?? 0, -(plan.scans.first?.index.key.count ?? 0),
            ]
        }

        func beats(_ other: Score) -> Bool { other.values.lexicographicallyPrecedes(values) }
    }
}
