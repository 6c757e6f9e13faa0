/// An index entry, with the document's size, so that the tree can sum up the sizes of key ranges.
struct IndexEntry: Sendable {
    let key: IndexKey
    let record: Int64
    let bytes: Int64
}

/// Number and BSON bytes of a set of documents.
package struct DocumentTotals: Sendable, Hashable {
    package var count: Int = 0
    package var bytes: Int64 = 0

    package static func + (a: DocumentTotals, b: DocumentTotals) -> DocumentTotals {
        DocumentTotals(count: a.count &+ b.count, bytes: a.bytes &+ b.bytes)
    }

    package static func - (a: DocumentTotals, b: DocumentTotals) -> DocumentTotals {
        DocumentTotals(count: a.count &- b.count, bytes: a.bytes &- b.bytes)
    }
}
