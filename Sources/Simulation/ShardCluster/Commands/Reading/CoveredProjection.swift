import BSON
import QueryLanguage

/// A projection that an index covers, so that no documents are fetched.
struct CoveredProjection: Sendable {
    /// The returned fields, in the index's order.
    private let shown: [FieldPath]

    /// Nil where documents must be fetched: for fields or conditions that the index does not hold, for arrays, and on a
    /// sharded collection whose shard key the index does not hold.
    init?(_ query: FindQuery, _ plan: AccessPlan, _ pattern: ShardKeyPattern?) {
        guard let scan = plan.scan, scan.isExact, !scan.isMultikey, plan.isSorted, let wanted = Self.fields(query)
        else { return nil }
        // An index with a collation holds sort keys instead of strings.
        guard wanted.isEmpty || scan.index.collation.isSimple else { return nil }
        let held = scan.index.key.filter { $0.value.double != nil }.map(\.key)
        guard wanted.allSatisfy(held.contains) else { return nil }
        if let pattern, !pattern.fields.allSatisfy({ held.contains($0.name) }) { return nil }
        shown = held.filter(wanted.contains).map { FieldPath($0) }
    }

    /// The fields that must be read; a count needs none.
    private static func fields(_ query: FindQuery) -> [String]? {
        switch query.answer {
        case .documents: query.projection?.inclusions
        case .count, .number: []
        case .distinct, .distinctGroup: nil
        }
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
