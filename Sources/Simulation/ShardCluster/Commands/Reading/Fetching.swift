import BSON
import QueryLanguage

/// Which documents a plan fetches: a document is fetched at the first stage that needs more than the index holds.
enum Fetching: Sendable {
    /// All that the scan finds.
    case scanned
    /// Those that remain after the orphan filter, the sort and the skip.
    case returned
    /// The index covers the query.
    case nothing

    /// - Parameter filteredKey: The shard key, if the plan has to drop orphans.
    init(_ query: FindQuery, _ plan: AccessPlan, hasOrphans: Bool, filteredKey: @autoclosure () -> ShardKeyPattern?) {
        self = .scanned
        let shown = query.form == .document ? query.shownFields : nil
        guard shown != nil || query.skip > 0 || !plan.isSorted || hasOrphans,
            let scans = plan.decidingScans(query.matcher)
        else { return }
        func holds(_ fields: [String]) -> Bool {
            scans.allSatisfy { fields.allSatisfy($0.heldFields.containsSameBytes) }
        }
        if !plan.isSorted, !holds(query.sort?.fields.map(\.path.text) ?? []) { return }
        if let key = filteredKey(), !scans.allSatisfy({ $0.holds(key) }) { return }
        self = if let shown, holds(shown) { .nothing } else { .returned }
    }
}

extension AccessPlan {
    /// Its index scans, if their keys decide the filter.
    fileprivate func decidingScans(_ matcher: Matcher) -> [IndexScan]? {
        switch route {
        case .index(let scan): scan.decides(matcher) ? [scan] : nil
        case .branches(let scan): isExact && scan.branches.allSatisfy { $0.filter == nil } ? branchScans : nil
        case .scan, .union: nil
        }
    }
}

/// What a query gets of a document if an index covers it.
struct CoveredProjection: Sendable {
    /// In the index's order.
    private let shown: [FieldPath]

    /// Nil if the plan fetches documents, or the query reads no fields.
    init?(_ query: FindQuery, _ part: ReadSource.Part) {
        guard part.fetching == .nothing, let scan = part.plan?.scan, let wanted = query.shownFields, !wanted.isEmpty
        else { return nil }
        shown = scan.heldFields.filter(wanted.containsSameBytes).map { FieldPath($0) }
    }

    /// The document as the keys have it: missing fields are null.
    func document(_ document: BSONDocument) -> BSONDocument {
        var result = BSONDocument()
        for path in shown {
            result = DocumentStage.setting(result, path.parts[...], document.value(at: path.parts) ?? .null)
        }
        return result
    }
}
