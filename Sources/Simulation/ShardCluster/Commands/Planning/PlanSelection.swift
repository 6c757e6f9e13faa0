import BSON
import QueryLanguage

extension Cluster {
    /// The source with the plan that explain names for each part.
    ///
    /// - Parameter read: The command; nil for a write.
    func planned(
        _ source: ReadSource, of name: Namespace, for query: FindQuery, read: CommandRequest?
    ) throws(CommandError) -> ReadSource {
        var planned = source
        planned.parts = try source.parts.map { (part) throws(CommandError) in
            let candidates = try PlanEnumerator(part.stored, query).plans()
            if query.matcher.root.isAlwaysFalse {
                return part.following(AccessPlan(.union([]), isSorted: true, isExact: true))
            }
            if candidates.count == 1, query.answer == .documents || query.isCounting {
                return part.following(candidates[0])
            }
            let planner = TrialPlanner(
                query: query, write: nil, command: read?.document ?? [:], part: part, source: source,
                filteredKey: read?.isOnRouter == true ? filteredKey(of: name, for: query.matcher) : nil)
            var shortcut = read == nil ? nil : try planner.expressPlan()
            if shortcut == nil { shortcut = try planner.distinctPlan() }
            if let index = shortcut?.indexNames.first {
                return part.following(try planner.accessPlan(hint: .string(index)))
            }
            return part.following(try planner.ranked(candidates)[0])
        }
        return planned
    }

    /// The same for a read that adds a context to the errors of its filter, which a trial evaluates.
    func planned(
        _ source: ReadSource, of name: Namespace, for query: FindQuery, read: CommandRequest, _ context: ExecutorContext
    ) throws(CommandError) -> ReadSource {
        try source.running(query, context) { () throws(CommandError) in
            try planned(source, of: name, for: query, read: read)
        }
    }
}

extension TrialPlanner {
    /// The winner, followed by the rejected plans.
    func ranked(_ candidates: [AccessPlan]) throws(CommandError) -> [AccessPlan] {
        if candidates.count > 1, let plan = try planByBranches() { return [plan] }
        var rejected = candidates
        let winner = rejected.remove(at: try best(of: candidates))
        return [winner] + rejected
    }

    private func best(of plans: [AccessPlan]) throws(CommandError) -> Int {
        plans.count == 1 ? 0 : try PlanTrial(chargedStages(of: plans), of: self).best
    }

    /// The stages of each plan have their own text of the filter and the bounds.
    private func chargedStages(of plans: [AccessPlan]) throws(CommandError) -> [PlanStage] {
        let budget = StepBudget(.max)
        return try plans.map { (plan) throws(CommandError) in
            let stage = stages(plan)
            let bytes = stage.detailBytes
            try budget.take(bytes / 1_024 * 64)
            try budget.hold(bytes)
            return stage
        }
    }

    /// Combines the best index of each branch. Nil if a branch has none, or does best with a scan of a whole index.
    private func planByBranches() throws(CommandError) -> AccessPlan? {
        let whole = PlanEnumerator(part.stored, query)
        guard let branches = whole.subqueries else { return nil }
        var chosen: [IndexChoice] = []
        for branch in branches {
            var planner = self
            planner.query.matcher = Matcher(root: branch, constants: query.matcher.constants)
            planner.query.limit = nil
            planner.query.skip = 0
            planner.query.answer = .documents
            let enumerator = PlanEnumerator(part.stored, planner.query)
            let choices = try enumerator.choices(forBranch: branch)
            guard !choices.isEmpty else { return nil }
            let plans = choices.map { enumerator.plan([$0]) }
            let best = try planner.best(of: plans + enumerator.wholeIndexPlans(besides: plans))
            guard best < choices.count else { return nil }
            chosen.append(choices[best])
        }
        return whole.plan(chosen)
    }
}
