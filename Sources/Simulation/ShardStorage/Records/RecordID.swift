/// Identifies a document within one collection on one shard. IDs ascend in insertion order and are never reused.
package struct RecordID: Comparable, Hashable, Sendable {
    package let raw: Int64

    @inlinable
    package init(raw: Int64) { self.raw = raw }

    @inlinable
    package static func < (a: RecordID, b: RecordID) -> Bool { a.raw < b.raw }
}
