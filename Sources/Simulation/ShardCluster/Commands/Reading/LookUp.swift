import BSON
import QueryLanguage
import ShardStorage

extension ReadSource {
    /// Fast path for a filter on one field's value: one seek per shard, with the result of the general path. It
    /// requires that the first suitable index is ascending on that field alone, and that no shard has orphans.
    ///
    /// Nil for anything else.
    func lookUp(_ query: FindQuery, first count: Int) -> ReadResult? {
        guard documents == nil, query.sort == nil, query.projection == nil, query.hint == nil, query.skip == 0,
            query.form == .document, query.limits == nil,
            let (field, value) = query.matcher.equalities?.only
        else { return nil }
        let wanted = min(query.limit ?? .max, count == .max ? .max : count + 1)
        let key = KeyString(value)
        var result = ReadResult(documents: [], isExhausted: true, statistics: [], plans: [])
        for part in parts {
            var statistics = ReadStatistics()
            defer { result.statistics.append(statistics) }
            guard result.documents.count < wanted else { continue }
            guard part.hidden == nil, part.stored.bulkCount == 0, part.stored.isFirst(ascending: field),
                !part.stored.hasSeveralIndexes(on: field),
                let found = part.stored.documents(with: key, in: field, maximum: wanted - result.documents.count)
            else { return nil }
            statistics.keysExamined = found.count
            statistics.documentsExamined = found.count
            statistics.returned = found.count
            result.documents += found
        }
        if result.documents.count > count {
            result.documents.removeLast(result.documents.count - count)
            result.isExhausted = false
        }
        return result
    }
}

extension StoredCollection {
    /// Whether several indexes have only this field, so that the planner has to choose one for an equality.
    func hasSeveralIndexes(on field: String) -> Bool {
        guard storedIndexes.count > 2 else { return false }
        return storedIndexes.count {
            $0.definition.shape.fields.count == 1 && $0.definition.shape.fields[0].name.hasSameBytes(as: field)
        } > 1
    }

    /// Whether the first index that begins with a field is visible and ascending on that field alone.
    fileprivate func isFirst(ascending field: String) -> Bool {
        for place in storedIndexes.indices
        where storedIndexes[place].definition.shape.fields[0].name.hasSameBytes(as: field) {
            return storedIndexes[place].isComplete && storedIndexes[place].definition.isAscending(on: field)
        }
        return false
    }
}
