import BSON
import QueryLanguage

extension Cluster {
    /// The source with the plan that explain names for each part.
    ///
    /// - Parameter read: The command; nil for a write.
    func planned(
        _ source: ReadSource, of name: Namespace, for query: FindQuery, read: CommandRequest?
    ) throws(CommandError) -> ReadSource {
        let query = query.sent(to: source)
        var planned = source
        if accessLog != nil { planned.takesShortcuts = false }
        planned.parts = try source.parts.map { (part) throws(CommandError) in
            let (plan, fetching) = try plan(for: query, on: part, of: source, name, read: read)
            return part.following(plan, fetching: fetching, log: accessLog?.search(of: name, on: part.shard))
        }
        return planned
    }

    private func plan(
        for query: FindQuery, on part: ReadSource.Part, of source: ReadSource, _ name: Namespace, read: CommandRequest?
    ) throws(CommandError) -> (AccessPlan, Fetching) {
        func key() -> ShardKeyPattern? {
            guard let read, read.isOnRouter else { return nil }
            return filteredKey(of: name, for: query.matcher)
        }
        func fetching(_ plan: AccessPlan) -> Fetching {
            Fetching(query, plan, hasOrphans: part.hidden != nil, filteredKey: key())
        }
        let candidates = try PlanEnumerator(part.stored, query).plans()
        if query.matcher.root.isAlwaysFalse { return (AccessPlan(.union([]), isSorted: true, isExact: true), .nothing) }
        if candidates.count == 1, query.answer == .documents || query.isCounting {
            // The express plan fetches even a document of which only the `_id` is needed.
            let own = fetching(candidates[0])
            if own != .nothing || query.matcher.equalities?["_id"] == nil { return (candidates[0], own) }
        }
        let planner = TrialPlanner(
            query: query, write: nil, command: read?.document ?? [:], part: part, source: source, filteredKey: key())
        var shortcut = read == nil ? nil : try planner.expressPlan()
        if shortcut == nil { shortcut = try planner.distinctPlan() }
        if let shortcut, let index = shortcut.indexNames.first {
            return (try planner.accessPlan(hint: .string(index)), shortcut.fetches ? .scanned : .nothing)
        }
        let winner = try planner.ranked(candidates)[0]
        return (winner, fetching(winner))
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
