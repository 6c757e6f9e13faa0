import BSON
import QueryLanguage
import ShardStorage

/// The stages of a plan in the server's order: scan, orphan filter, sort, skip, projection, limit. Documents are fetched
/// at the first stage that needs more than the index holds.
extension TrialPlanner {
    private struct Draft {
        var stage: PlanStage
        /// The scans whose keys supply a document's fields; none once the document is fetched.
        var unfetched: [IndexScan]

        func holds(_ fields: [String]) -> Bool {
            unfetched.allSatisfy { fields.allSatisfy($0.heldFields.containsSameBytes) }
        }

        mutating func fetch(filter: Matcher? = nil) {
            guard !unfetched.isEmpty || filter != nil else { return }
            stage.wrap("FETCH", .fetch(filter), filter.map { ["filter": .document($0.parsedQuery)] } ?? [:])
            unfetched = []
        }
    }

    func stages(_ plan: AccessPlan) -> PlanStage {
        guard case .branches(let scan) = plan.route else {
            let draft = plan.scan.map { Self.access($0, query.matcher) } ?? collectionScan
            return stages(above: draft, isSorted: plan.isSorted)
        }
        let branches = scan.branches.map { branch in
            var draft = Draft(stage: .indexScan(branch.scan), unfetched: [branch.scan])
            if let filter = branch.filter { draft.fetch(filter: filter) }
            return draft
        }
        var stage = PlanStage(scan.order == nil ? "OR" : "SORT_MERGE", .branches(scan), inputs: branches.map(\.stage))
        if let order = scan.order { stage.details = ["sortPattern": .document(order.specification)] }
        var draft = Draft(stage: stage, unfetched: branches.flatMap(\.unfetched))
        if !plan.isExact { draft.fetch(filter: query.matcher) }
        return stages(above: draft, isSorted: plan.isSorted)
    }

    /// The server's lookup by `_id` where the express plan does not apply.
    func stages(ofLookUp scan: IndexScan) -> PlanStage {
        let stage = PlanStage("IDHACK", .lookUp(scan, fetches: true, dropsOrphans: false))
        return stages(above: Draft(stage: stage, unfetched: []), isSorted: true)
    }

    private func stages(above access: Draft, isSorted: Bool) -> PlanStage {
        var draft = access
        if let filteredKey {
            if !draft.unfetched.allSatisfy({ $0.holds(filteredKey) }) { draft.fetch() }
            draft.stage.wrap("SHARDING_FILTER", .dropOrphans)
        }
        if query.isCounting {
            guard case .scanIndex(let scan) = draft.stage.action, scan.isSingleInterval else { return draft.stage }
            return .countScan(scan)
        }
        let sort = isSorted ? nil : query.sort
        let sorted = sort?.fields.map(\.path.text) ?? []
        if !draft.holds(sorted) { draft.fetch() }
        // A sort without a limit holds all documents, so they are made smaller first.
        let projectsFirst = sort != nil && query.limit == nil && projectionKeeps(sorted)
        if projectsFirst { project(&draft) }
        if let sort { add(sort, to: &draft) }
        if query.skip > 0 { draft.stage.wrap("SKIP", .skip(query.skip), ["skipAmount": .integer(query.skip)]) }
        if !projectsFirst { project(&draft) }
        if sort == nil, let limit = query.limit {
            draft.stage.wrap("LIMIT", .limit(limit), ["limitAmount": .integer(limit)])
        }
        return draft.stage
    }

    private var collectionScan: Draft {
        var details: BSONDocument = query.matcher.isAlwaysTrue ? [:] : ["filter": .document(query.matcher.parsedQuery)]
        details.append("direction", query.isBackwards ? "backward" : "forward")
        return Draft(stage: PlanStage("COLLSCAN", .scanCollection(query.matcher), details), unfetched: [])
    }

    private static func access(_ scan: IndexScan, _ matcher: Matcher) -> Draft {
        var draft = Draft(stage: .indexScan(scan), unfetched: [scan])
        if !scan.decides(matcher) { draft.fetch(filter: matcher) }
        return draft
    }

    private func add(_ sort: SortPattern, to draft: inout Draft) {
        let limit = query.limit == nil ? nil : query.reach
        var details: BSONDocument = ["sortPattern": .document(sort.specification), "memLimit": 104_857_600]
        if let limit { details.append("limitAmount", .integer(limit)) }
        details.append("type", draft.unfetched.isEmpty ? "simple" : "default")
        draft.stage.wrap("SORT", .sort(limit: limit), details)
    }

    private func project(_ draft: inout Draft) {
        if query.shownFields.map(draft.holds) != true { draft.fetch() }
        if let fields = query.neededFields, !draft.unfetched.isEmpty {
            draft.stage = Self.projecting(fields, of: draft.stage)
        }
        guard let projection = query.projection else { return }
        let isCovered = draft.unfetched.count == 1
        let hasBranches = draft.unfetched.count > 1 || isCovered && draft.stage.scans.count > 1
        let kind = !projection.isSimple || hasBranches ? "DEFAULT" : isCovered ? "COVERED" : "SIMPLE"
        draft.stage.wrap("PROJECTION_" + kind, .pass, ["transformBy": .document(query.projected)])
    }

    private func projectionKeeps(_ fields: [String]) -> Bool {
        guard let projection = query.projection else { return false }
        if let inclusions = projection.inclusions { return fields.allSatisfy(inclusions.contains) }
        let excluded = query.projected.map { FieldPath($0.key).parts.first }
        return query.projected.allSatisfy { $0.value.double == 0 || $0.value == false }
            && !fields.contains { excluded.contains(FieldPath($0).parts.first) }
    }
}

extension IndexScan {
    /// Whether the keys decide the filter, which may be an `$or` of conditions on the first field.
    func decides(_ matcher: Matcher) -> Bool {
        guard !checksEachKey, case .any(let branches) = matcher.root, bounds != nil, let field = index.key.firstKey
        else {
            return isExact
        }
        return heldFields.containsSameBytes(as: field) && branches.allSatisfy { $0.isBoundsOnly(on: [field]) }
    }

    /// A hashed field of the shard key may be hashed in the index, too.
    func holds(_ key: ShardKeyPattern) -> Bool {
        key.fields.allSatisfy {
            heldFields.containsSameBytes(as: $0.name) || $0.hashed && index.key[$0.name] == "hashed"
        }
    }
}
