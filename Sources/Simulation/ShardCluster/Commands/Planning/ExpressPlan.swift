import BSON
import QueryLanguage
import ShardStorage

/// The fast paths for an equality that finds one document: EXPRESS_IXSCAN, EXPRESS_UPDATE, EXPRESS_DELETE and IDHACK.
extension TrialPlanner {
    /// Nil unless the filter is one equality, without skip and hint. It must be `{_id: value}`; an unsorted read may also
    /// use a unique index, or any index with `limit: 1` where it drops no orphans.
    func expressPlan() throws(CommandError) -> PlanStage? {
        guard case .field(let path, .equal(let value)) = query.matcher.root, Self.isOneKey(value), query.skip == 0,
            query.hint == nil, query.form == .document, command.firstKey != "aggregate"
        else { return nil }
        let isByID = path.text == "_id" && query.matcher.filter["_id"] == value
        guard isByID || query.sort == nil && write == nil else { return nil }
        let takesFirst = query.limit == 1 && filteredKey == nil
        let scans = try indexPlans().compactMap(\.scan).filter {
            $0.bounds != nil && $0.index.key.allSatisfy { $0.value.double != nil }
                && (takesFirst || $0.isUnique && $0.index.key.count == 1)
        }
        guard let scan = scans.min(by: { $0.index.key.count < $1.index.key.count }) else { return nil }
        let isSimple = query.projection.map { $0.isSimple && (isByID || $0.inclusions != nil) } ?? true
        guard isSimple, !query.isCount, command["batchSize"] == nil else {
            return isByID ? completed(stages(ofLookUp: scan)) : nil
        }
        if case .distinct(let field) = query.answer, path.text != "_id" || field == path { return nil }
        var details: BSONDocument = [
            "keyPattern": .string(scan.index.key.serverText), "indexName": .string(scan.index.name),
        ]
        let isCovered =
            !isByID && filteredKey == nil
            && query.projection?.inclusions?.allSatisfy(scan.heldFields.containsSameBytes) == true
        if query.projection != nil {
            details.append(fieldsOf: ["projection": .document(query.projected), "projectionCovered": .bool(isCovered)])
        }
        var plan = PlanStage(
            "EXPRESS_IXSCAN", .lookUp(scan, fetches: !isCovered, dropsOrphans: filteredKey != nil), details)
        guard let write else { return plan }
        guard !write.isUpsert else { return nil }
        plan.wrap(write.deletes ? "EXPRESS_DELETE" : "EXPRESS_UPDATE", .write(write), details)
        plan.showsInputs = false
        return plan
    }

    private static func isOneKey(_ value: BSONValue) -> Bool {
        PlainEqualities.isPlain(value) || (value.document.map { $0.firstKey?.first != "$" } ?? false)
    }
}
