import BSON
package import QueryLanguage

/// Calculates the index keys of generated documents without creating the documents.
///
/// They have only `_id`, the bulk field and `pad`: all other fields of an index are null.
package struct BulkIndexing: Sendable {
    /// The order of generated documents in the index.
    package enum Order: Sendable {
        /// By number: the index on `_id`, or one in which all keys are equal.
        case number
        /// By the bulk field, then by number.
        case key
    }

    package let order: Order
    /// The constant part of the key: after the bulk field, or the whole key if all are equal; nil for `_id`.
    private let nulls: [UInt8]?

    /// Nil for an index that cannot hold generated documents: a unique, sparse or partial one, one in which the field is
    /// hashed, descending or not the first, or a compound one with `_id` or `pad`.
    package init?(_ index: StoredIndex, field: String) {
        if index.spec.name == IndexSpec.id.name {
            (order, nulls) = (.number, nil)
            return
        }
        guard !index.spec.unique, !index.spec.prepareUnique, !index.spec.sparse, index.filter == nil,
            let first = index.fields.fields.first
        else {
            return nil
        }
        let leads = first.name.hasSameBytes(as: field) && !first.isDescending && !first.isHashed
        let rest = index.fields.fields.dropFirst(leads ? 1 : 0)
        let own = [field, "_id", "pad"]
        guard !rest.contains(where: { own.contains($0.path[0]) }) else { return nil }
        order = leads ? .key : .number
        nulls = index.fields.nullKey(of: rest)
    }

    /// The positions by the bulk field, followed by a number of ascending fields that the documents lack.
    package init(trailingNulls count: Int) {
        order = .key
        nulls = KeyString([BSONValue](repeating: .null, count: count)).bytes
    }

    /// The key of a generated document.
    package func indexKey(key: Int64, number: Int64) -> IndexKey {
        guard let nulls else { return IndexKey(BulkNumber.id(number)) }
        switch order {
        case .number: return IndexKey(bytes: nulls)
        case .key: return nulls.isEmpty ? IndexKey(key) : IndexKey(bytes: KeyString(.int64(key)).bytes + nulls)
        }
    }

    /// The keys or numbers of the documents in a range of the index.
    package func numbers(in range: KeyRange) -> Range<Int64> {
        let low = first(atLeast: range.lowBound)
        let high = first(atLeast: range.highBound)
        return low..<max(low, high)
    }

    /// The first key or number whose documents are not below a bound. `Int64.max`, which no document has, if all are.
    package func first(atLeast bound: IndexKey) -> Int64 {
        var low: Int64 = order == .key ? .min : 0
        var high = Int64.max
        func narrow(at probe: Int64) {
            guard low <= probe, probe < high else { return }
            if indexKey(key: probe, number: probe) < bound { low = probe + 1 } else { high = probe }
        }
        // The result is usually next to the bound's own number.
        if let number = bound.leadingNumber, abs(number) < 0x1p53 {
            for offset: Int64 in -1...1 { narrow(at: Int64(number) + offset) }
        }
        // Keys of numbers beyond 2^53 are slow to build, so these probes rule them out first.
        for probe in [-(1 << 53), 1 << 53, low, high &- 1] { narrow(at: probe) }
        while low < high { narrow(at: low &+ Int64(bitPattern: UInt64(bitPattern: high &- low) >> 1)) }
        return low
    }

    /// Like `first(atLeast:)` for the index key of a generated document, but without a search.
    func first(atLeastKeyOf number: Int64) -> Int64 { order == .number && nulls != nil ? 0 : number }
}

extension BulkStore {
    /// The generated documents in a range of the index.
    func totals(in range: KeyRange, _ indexing: BulkIndexing) -> DocumentTotals {
        totals(within: indexing.numbers(in: range), indexing.order)
    }

    func totals(within range: Range<Int64>, _ order: BulkIndexing.Order) -> DocumentTotals {
        order == .key ? totals(withKeys: range) : totals(withNumbers: range)
    }
}
