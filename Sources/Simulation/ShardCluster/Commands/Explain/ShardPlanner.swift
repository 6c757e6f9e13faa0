import BSON
import QueryLanguage

/// Finds the plan of a query on one shard.
struct ShardPlanner {
    var query: FindQuery
    let write: ExplainedWrite?
    let command: BSONDocument
    let part: ReadSource.Part
    let source: ReadSource
    /// The shard key, if the plan has to drop orphans.
    let filteredKey: ShardKeyPattern?
    var rules = ClusterRules()

    func plans() throws(CommandError) -> (winner: PlanStage, rejected: [PlanStage]) {
        if let plan = try expressPlan() { return (plan, []) }
        if let plan = try distinctPlan() { return (plan, []) }
        if case .count(let skip, let limit) = query.answer, query.matcher.isAlwaysTrue, query.hint == nil {
            return (PlanStage("RECORD_STORE_FAST_COUNT", .count(skip: skip, limit: limit)), [])
        }
        if query.matcher.root.isAlwaysFalse { return (completed(.empty), []) }
        guard rules.runsExplainedPlan else { return try legacyPlans() }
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
        let plan = try AccessPlan(part.stored, query.matcher, sort: query.sort, hint: hint, limits: query.limits)
        // A scan of a single key satisfies any sort order, so the server does not reverse it.
        guard let scan = plan.scan, scan.isReverse, scan.ranges.count == 1,
            scan.bounds?.pointFields == scan.index.key.count
        else { return plan }
        return try AccessPlan(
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

/// The plans that explain shows in a replay without `runsExplainedPlan`.
extension ShardPlanner {
    private func legacyPlans() throws(CommandError) -> (winner: PlanStage, rejected: [PlanStage]) {
        var others = try candidates()
        let best = try PlanTrial(others, of: self).best
        var winner = others.remove(at: best)
        guard plansBranches else { return (completed(winner), others.map(completed)) }
        winner.wrap("SUBPLAN", .pass)
        return (completed(winner), [])
    }

    /// The candidate plans: one for each index that the filter bounds and, unless one of those provides the sort order,
    /// one for the first index that does.
    private func candidates() throws(CommandError) -> [PlanStage] {
        let chosen = try accessPlan(hint: query.hint)
        guard query.hint == nil else { return [stages(chosen)] }
        let all = try indexPlans()
        let bounded = all.filter { $0.scan?.bounds != nil }
        let sorting = all.filter { $0.isSorted && $0.scan?.bounds == nil && $0.scan?.index.sparse == false }
        let forSort = query.sort == nil ? [] : sorting.prefix(1).map(stages)
        if let branches = try separateBranches() { return [stages(ofBranches: branches)] + forSort }
        guard !bounded.isEmpty else { return [stages(chosen)] }
        return bounded.map(stages) + (bounded.contains(where: \.isSorted) ? [] : forSort)
    }

    /// The scans of an `$or` in the server's order. Nil if a branch has no index, or if all are single conditions on one
    /// index, which make one scan.
    private func separateBranches() throws(CommandError) -> [(scan: IndexScan, matcher: Matcher)]? {
        guard plansBranches, case .any(let nodes) = query.matcher.root else { return nil }
        var single: [(scan: IndexScan, matcher: Matcher)] = []
        var combined = single
        for node in nodes {
            let matcher = Matcher(root: node, constants: query.matcher.constants)
            guard let scan = try AccessPlan(part.stored, matcher, sort: nil, hint: nil).scan else { return nil }
            if case .field = node { single.append((scan, matcher)) } else { combined.append((scan, matcher)) }
        }
        if combined.isEmpty, single.allSatisfy({ $0.scan.index.isNamed(single[0].scan.index.name) }) { return nil }
        let ordered = part.stored.storedIndexes.flatMap { index in
            single.filter { $0.scan.index.isNamed(index.spec.name) }
        }
        return ordered.dropLast() + combined + ordered.suffix(1)
    }

    /// Whether the filter is an `$or` that the server does not rewrite to an `$in`.
    private var plansBranches: Bool {
        guard case .any(let branches) = query.matcher.root, query.hint == nil else { return false }
        let paths = branches.map { branch -> String? in
            let fixed = Matcher(root: branch).fixedPaths()
            guard case .field = branch else { return nil }
            return fixed.first?.path.text
        }
        return branches.count > 1 && (paths.contains(nil) || paths.contains { $0 != paths[0] })
    }
}
