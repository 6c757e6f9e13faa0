import SimKernel

/// The data that operations on random keys need in the cache, and the disk reads when it does not fit.
///
/// Inserts touch the whole shard-key index, and reads also touch the documents. `_id` entries and new documents are
/// appended to pages that are always cached.
package struct WorkingSet: Sendable, Hashable {
    /// An entry of the shard-key index with its share of half-empty leaves.
    package static let indexEntryBytes = 20.0
    /// WiredTiger's leaf page.
    package static let pageBytes = 32_768.0

    package let bytes: Double

    package init(documents: Int64, dataBytes: Int64, reads: Bool) {
        bytes = Double(documents) * Self.indexEntryBytes + (reads ? Double(dataBytes) : 0)
    }

    /// The fraction of the pages that do not fit in a cache of this size.
    package func missing(cacheBytes: Double) -> Double {
        bytes <= cacheBytes ? 0 : 1 - cacheBytes / bytes
    }

    /// Pages read for `operations` on random keys: of p pages, n operations touch p (1 - e^(-n/p)) different ones.
    package func pageReads(operations: Double, cacheBytes: Double) -> Double {
        let missing = missing(cacheBytes: cacheBytes)
        guard missing > 0 else { return 0 }
        let pages = bytes / Self.pageBytes
        return pages * (1 - Arithmetic.exp(-operations / pages)) * missing
    }
}
