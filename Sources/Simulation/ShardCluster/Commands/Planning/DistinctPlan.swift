import BSON
import QueryLanguage
import ShardStorage

extension TrialPlanner {
    /// DISTINCT_SCAN for a `distinct` or a `$group`, under a projection or, where the keys do not suffice, a FETCH.
    func distinctPlan() throws(CommandError) -> PlanStage? {
        switch query.answer {
        case .distinct(let path):
            guard let scan = try part.stored.distinctScan(of: path, query) else { return nil }
            return Self.projecting([path.text], of: .distinctScan(scan, on: path))
        case .distinctGroup(let group):
            guard let walk = source.distinctScan(query)?.walk else { return nil }
            let scan = PlanStage.distinctScan(walk.scan, on: group.path)
            guard walk.covers(query) else { return PlanStage("FETCH", .fetch(nil), inputs: [scan]) }
            return Self.projecting([group.path.text] + (group.fields ?? []), of: scan)
        case .documents, .count, .number: return nil
        }
    }

    static func projecting(_ fields: [String], of scan: PlanStage) -> PlanStage {
        var shown: BSONDocument = fields.contains("_id") ? [:] : ["_id": 0]
        for field in fields where shown[field] == nil { shown.append(field, 1) }
        let isNested = fields.contains { FieldPath($0).parts.count > 1 }
        let name = isNested ? "PROJECTION_DEFAULT" : "PROJECTION_COVERED"
        return PlanStage(name, .pass, ["transformBy": .document(shown)], inputs: [scan])
    }
}

extension StoredCollection {
    /// The smallest index from whose keys alone the server answers a `distinct`. Such a plan does not drop orphans.
    func distinctScan(of path: FieldPath, _ query: FindQuery) throws(CommandError) -> IndexScan? {
        guard !query.isNatural, !path.hasPosition else { return nil }
        var best: IndexScan?
        for place in try AccessPlan.candidates(self, query.matcher, hint: query.hint) {
            let index = storedIndexes[place]
            guard index.isComplete,
                let scan = try RulePlanner.plan(self, query.matcher, sort: nil, hint: .string(index.spec.name)).scan,
                scan.heldFields.containsSameBytes(as: path.text), scan.decides(query.matcher), scan.keyFilter == nil,
                scan.bounds != nil || scan.index.key.firstKey == path.text,
                scan.index.key.count < best?.index.key.count ?? .max
            else { continue }
            best = scan
        }
        return best
    }
}
