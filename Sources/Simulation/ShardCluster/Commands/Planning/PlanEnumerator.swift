import BSON
import QueryLanguage
import ShardStorage

/// Lists the candidate plans of a query on one shard.
struct PlanEnumerator {
    /// The server's limits on all indexed plans, and on those of one `$or`.
    private static let maxPlans = 64
    private static let maxPlansOfOr = 10
    /// Limits the pairs of a branch and a condition or value beside its `$or`, whose number is quadratic in the filter's
    /// size. Beyond it, those conditions do not narrow the branches' bounds.
    private static let maxPairs = 10_000

    private let stored: StoredCollection
    private let query: FindQuery
    private let sort: SortPattern?
    private let conditions: [MatchNode]
    private let budget = StepBudget(.max)

    init(_ stored: StoredCollection, _ query: FindQuery) {
        self.stored = stored
        self.query = query
        conditions = query.matcher.root.conditions(given: query.matcher.constants)
        sort = query.sort.flatMap { $0.isNatural || $0.isEmpty ? nil : $0 }
    }

    /// The branches of an `$or` that is the whole filter, which the server plans one by one (SUBPLAN).
    var subqueries: [MatchNode]? { conditions.count == 1 && query.hint == nil ? conditions[0].branches : nil }

    /// At least one plan. A collection scan is a candidate only if there is no other.
    func plans() throws(CommandError) -> [AccessPlan] {
        guard !query.isNatural, query.limits == nil else {
            return [try RulePlanner.plan(stored, query.matcher, sort: sort, hint: query.hint, limits: query.limits)]
        }
        let plain = conditions.filter { $0.branches == nil }
        let simple = try choices(for: query.matcher, conditions, boundedBy: plain)
        // As on the server, an equality on a unique index rules out the indexes of other conditions.
        if conditions.count > 1, let unique = simple.first(where: \.findsOneDocument) { return [plan([unique])] }
        var plans: [AccessPlan] = []
        var pairs = 0
        let outerTerms = plain.reduce(conditions.count - plain.count - 1) { $0 + $1.termCount }
        for place in conditions.indices where plans.count < Self.maxPlans {
            guard let branches = conditions[place].branches else { continue }
            pairs += branches.count * outerTerms
            // No bounds decide `always`, so the whole filter is applied to what the branches find.
            let outer: [MatchNode] =
                pairs > Self.maxPairs ? [.always] : Array(conditions[..<place] + conditions[(place + 1)...])
            plans += try self.plans(of: branches, beside: outer)
            if pairs > Self.maxPairs, !plans.isEmpty { break }
        }
        plans += simple.map { plan([$0]) }
        plans += try wholeIndexPlans(besides: plans)
        if plans.isEmpty { return [AccessPlan(.scan, isSorted: sort == nil, isExact: query.matcher.isAlwaysTrue)] }
        return plans
    }

    /// Scans without bounds: of the hinted index if there is no other plan, or for a sort order that no other provides.
    func wholeIndexPlans(besides others: [AccessPlan]) throws(CommandError) -> [AccessPlan] {
        let (isHinted, matcher) = (query.hint != nil, query.matcher)
        guard isHinted ? others.isEmpty : sort != nil && !others.contains(where: \.isSorted) else { return [] }
        return try AccessPlan.candidates(stored, matcher, hint: query.hint).compactMap { place in
            let index = stored.storedIndexes[place]
            let whole = plan([IndexChoice(index: index, place: place, matcher: matcher, isDecided: conditions.isEmpty)])
            return isHinted || whole.isSorted && !index.spec.sparse ? whole : nil
        }
    }

    /// The indexes for a branch of an `$or`. The conditions beside the `$or` narrow their bounds.
    func choices(forBranch branch: MatchNode, beside outer: [MatchNode] = []) throws(CommandError) -> [IndexChoice] {
        let own = branch.conditions(given: query.matcher.constants)
        try budget.take(own.count + outer.count)
        let matcher = Matcher(root: branch, constants: query.matcher.constants)
        return try choices(for: matcher, own, boundedBy: own + outer.filter { $0.branches == nil }).compactMap {
            var choice = $0
            let index = choice.index
            guard let bounds = choice.bounds,
                index.spec.key.keys.contains(where: { name in own.contains { $0.fieldName == name } })
                    || index.bounds(of: matcher) != nil
            else { return nil }
            choice.decidesOuter = outer.allSatisfy { index.decides($0, within: bounds) }
            return choice
        }
    }

    /// The plan with one choice for the whole filter, or one for each branch of an `$or`.
    func plan(_ choices: [IndexChoice]) -> AccessPlan {
        var choices = choices.count == 1 ? choices : Self.joined(choices)
        let decidesOuter = choices.allSatisfy(\.decidesOuter)
        if choices.count == 1, !decidesOuter { (choices[0].matcher, choices[0].isDecided) = (query.matcher, false) }
        let sorted = sort.flatMap { Self.scans(of: choices, sortedBy: $0) }
        let scans = sorted ?? choices.map { [$0.scan()] }
        let isSorted = sort == nil || sorted != nil
        let isExact = choices.count == 1 ? scans[0][0].isExact : decidesOuter
        if scans.count == 1, scans[0].count == 1 {
            return AccessPlan(.index(scans[0][0]), isSorted: isSorted, isExact: isExact)
        }
        let branches = zip(choices, scans).flatMap { choice, own in
            own.map { BranchScan.Branch(scan: $0, filter: $0.isExact || choices.count == 1 ? nil : choice.matcher) }
        }
        let scan = BranchScan(branches: branches, order: sorted == nil ? nil : sort)
        return AccessPlan(.branches(scan), isSorted: isSorted, isExact: isExact)
    }

    private func plans(of branches: [MatchNode], beside outer: [MatchNode]) throws(CommandError) -> [AccessPlan] {
        var options: [[IndexChoice]] = []
        var count = 1
        for branch in branches {
            let choices = try choices(forBranch: branch, beside: outer)
            guard !choices.isEmpty else { return [] }
            options.append(choices)
            count = min(count * choices.count, Self.maxPlansOfOr)
        }
        // Similar branches usually have the same best index, so those combinations come first.
        var picks = (0..<(options.map(\.count).min() ?? 0)).map { Array(repeating: $0, count: options.count) }
        for var number in 0..<count {
            let pick: [Int] = options.map { choices in
                defer { number /= choices.count }
                return number % choices.count
            }
            if !picks.contains(pick) { picks.append(pick) }
        }
        return picks.prefix(count).map { pick in plan(zip(options, pick).map { $0[$1] }) }
    }

    private func choices(
        for matcher: Matcher, _ own: [MatchNode], boundedBy nodes: [MatchNode]
    ) throws(CommandError) -> [IndexChoice] {
        let bounding = Matcher(root: .allOf(nodes), constants: matcher.constants)
        var choices: [IndexChoice] = []
        for place in try AccessPlan.candidates(stored, bounding, hint: query.hint) {
            let index = stored.storedIndexes[place]
            if index.spec.sparse, !index.spec.key.keys.contains(where: bounding.root.isSparseSafe(on:)) { continue }
            guard let whole = try chargedBounds(of: bounding, in: index) else { continue }
            for bounds in index.isMultikey && nodes.count > 1 ? try self.bounds(ofMultikey: index, nodes) : [whole] {
                let isDecided = own.allSatisfy { index.decides($0, within: bounds) }
                choices.append(
                    IndexChoice(index: index, place: place, bounds: bounds, matcher: matcher, isDecided: isDecided))
            }
        }
        return choices
    }

    /// Counts the work and memory of bounds, which grow with the filter's size times the number of indexes.
    private func chargedBounds(of matcher: Matcher, in index: StoredIndex) throws(CommandError) -> KeyBounds? {
        try budget.take(matcher.root.termCount * index.arrays.count / 32)
        guard let bounds = index.bounds(of: matcher) else { return nil }
        let bytes = bounds.memoryBytes
        // A scan looks for each range in each run of generated documents.
        try budget.take(bytes / 1_024 * 4 + bounds.ranges.count / 64 * stored.bulk.runs.count)
        try budget.hold(bytes)
        return bounds
    }

    /// Different elements can meet the conditions on an array, so each one on the first field gives its own bounds.
    private func bounds(ofMultikey index: StoredIndex, _ nodes: [MatchNode]) throws(CommandError) -> [KeyBounds] {
        let nodes = StableSort.sorted(nodes) { $0.rank - $1.rank }
        let name = index.spec.key.firstKey
        let (first, others) = (nodes.filter { $0.fieldName == name }, nodes.filter { $0.fieldName != name })
        let lists = index.arrays[0] == 0 || first.isEmpty ? [nodes] : first.prefix(Self.maxPlans).map { [$0] + others }
        return try lists.map { (list) throws(CommandError) in
            try chargedBounds(of: Matcher(root: .allOf(list)), in: index)
        }.compactMap(\.self)
    }

    /// The scans of each choice; nil unless all provide the sort order.
    private static func scans(of choices: [IndexChoice], sortedBy sort: SortPattern) -> [[IndexScan]]? {
        guard choices.count <= BranchScan.maxMerged else { return nil }
        let whole = choices.compactMap { $0.scan(sortedBy: sort) }
        if whole.count == choices.count { return whole.map { [$0] } }
        guard choices.count == 1 || choices.allSatisfy(\.decidesOuter) else { return nil }
        let split = choices.compactMap { $0.scans(splitFor: sort) }
        return split.count == choices.count && split.joined().count <= BranchScan.maxMerged ? split : nil
    }

    /// The branches in the server's order. Those on one index share a scan if they are single conditions on its first
    /// field, or if they have the same bounds.
    private static func joined(_ choices: [IndexChoice]) -> [IndexChoice] {
        var (single, combined) = ([IndexChoice](), [IndexChoice]())
        for (_, own) in Dictionary(grouping: choices, by: \.place).sorted(by: { $0.key < $1.key }) {
            let own = StableSort.sorted(own) { $0.matcher.root.rank - $1.matcher.root.rank }
            let keys: [KeyBounds?] = own.map {
                $0.matcher.root.fieldName != nil && $0.bounds?.boundFields == 1
                    && $0.bounds == $0.index.bounds(of: $0.matcher) ? nil : $0.bounds
            }
            var groups = Dictionary(grouping: own.indices) { keys[$0] }
            for key in keys {
                guard let group = groups.removeValue(forKey: key)?.map({ own[$0] }) else { continue }
                var choice = group[0]
                if group.count > 1 {
                    choice.matcher = Matcher(root: .any(group.map(\.matcher.root)), constants: choice.matcher.constants)
                    choice.bounds = key ?? choice.index.bounds(of: choice.matcher)
                    choice.isDecided = group.allSatisfy(\.isDecided)
                    choice.decidesOuter = group.allSatisfy(\.decidesOuter)
                }
                if key == nil { single.append(choice) } else { combined.append(choice) }
            }
        }
        return single.dropLast() + combined + single.suffix(1)
    }
}
