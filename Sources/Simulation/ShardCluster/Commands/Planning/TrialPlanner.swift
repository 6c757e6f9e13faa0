import BSON
import QueryLanguage
import ShardStorage

/// Finds the plan of a query on one shard as the server does: if several are possible, a `PlanTrial` decides.
struct TrialPlanner {
    var query: FindQuery
    let write: ExplainedWrite?
    let command: BSONDocument
    let part: ReadSource.Part
    let source: ReadSource
    /// The shard key, if the plan has to drop orphans.
    let filteredKey: ShardKeyPattern?

    func plans() throws(CommandError) -> (winner: PlanStage, rejected: [PlanStage]) {
        if let plan = try expressPlan() { return (plan, []) }
        if let plan = try distinctPlan() { return (plan, []) }
        if case .count(let skip, let limit) = query.answer, query.matcher.isAlwaysTrue, query.hint == nil {
            return (PlanStage("RECORD_STORE_FAST_COUNT", .count(skip: skip, limit: limit)), [])
        }
        if query.matcher.root.isAlwaysFalse { return (completed(.empty), []) }
        let enumerator = PlanEnumerator(part.stored, query)
        let plans = try ranked(enumerator.plans()).map(stages).map {
            completed(enumerator.subqueries == nil ? $0 : PlanStage("SUBPLAN", .pass, inputs: [$0]))
        }
        return (plans[0], Array(plans.dropFirst()))
    }

    /// Wraps the plan in the stage of a count or a write, if the command has one.
    func completed(_ plan: PlanStage) -> PlanStage {
        var plan = plan
        if case .count(let skip, let limit) = query.answer { plan.wrap("COUNT", .count(skip: skip, limit: limit)) }
        if let write { plan.wrap(write.stageName, .write(write)) }
        return plan
    }

    func accessPlan(hint: BSONValue?) throws(CommandError) -> AccessPlan {
        let plan = try RulePlanner.plan(part.stored, query.matcher, sort: query.sort, hint: hint, limits: query.limits)
        // A scan of a single key satisfies any sort order, so the server does not reverse it.
        guard let scan = plan.scan, scan.isReverse, scan.ranges.count == 1,
            scan.bounds?.pointFields == scan.index.key.count
        else { return plan }
        return try RulePlanner.plan(
            part.stored, query.matcher, sort: nil, hint: .string(scan.index.name), limits: query.limits)
    }

    /// A plan for each index that the query may use.
    func indexPlans() throws(CommandError) -> [AccessPlan] {
        guard !query.isNatural else { return [] }
        return try AccessPlan.candidates(part.stored, query.matcher, hint: query.hint).map {
            (place) throws(CommandError) in try accessPlan(hint: .string(part.stored.storedIndexes[place].spec.name))
        }
    }
}
