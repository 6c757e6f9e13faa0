import SimKernel

/// Weighted sizes of a shard's collections, which are read every few virtual seconds. In another module, these loops
/// would copy each collection.
extension [StoredCollection] {
    package var totals: (documents: Int64, bytes: Int64) {
        (sum { Int64($0.weightedCount) }, sum { $0.weightedBytes })
    }

    package var sizesHash: UInt64 {
        var hash = TraceHash()
        for index in indices { hash.combine(self[index].weightedBytes) }
        return hash.value
    }

    /// The indexes and the free space in a member's files.
    package func overheadBytes(on member: Int) -> Int64 { sum { $0.totalIndexBytes + $0.freeBytes(on: member) } }

    @inline(__always)
    private func sum(_ size: (borrowing StoredCollection) -> Int64) -> Int64 {
        var total: Int64 = 0
        for index in indices { total += size(self[index]) }
        return total
    }
}
