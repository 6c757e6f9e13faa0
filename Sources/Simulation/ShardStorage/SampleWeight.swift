package import QueryLanguage

/// How much data the stored documents of a collection stand for.
///
/// Sizes, statistics and durations are weighted. Query results and positions in indexes are not.
package struct SampleWeight: Sendable, Hashable {
    /// The number of documents that a stored one stands for.
    package private(set) var factor: Double = 1
    /// The smallest range that the sample can model. With less, the balancer would move documents back and forth.
    package private(set) var minRangeBytes: Int64 = 0

    private static let minDocumentsPerRange: Int64 = 4

    /// Each document stands for itself.
    package init() {}

    package init(documentSizes: [Int], standingFor sizeBytes: Int64) {
        let total = Int64(documentSizes.reduce(0, +))
        guard let largest = documentSizes.max(), sizeBytes > total else { return }
        factor = Double(sizeBytes) / Double(total)
        minRangeBytes = max(Self.minDocumentsPerRange * sizeBytes / Int64(documentSizes.count), scaled(Int64(largest)))
    }

    package var isSample: Bool { factor != 1 }

    package func scaled(_ amount: Int64) -> Int64 { isSample ? Int64((Double(amount) * factor).rounded()) : amount }

    package func scaled(_ count: Int) -> Int { Int(scaled(Int64(count))) }

    package func scaled(_ totals: DocumentTotals) -> DocumentTotals {
        DocumentTotals(count: scaled(totals.count), bytes: scaled(totals.bytes))
    }
}

extension StoredCollection {
    package var weightedCount: Int { weight.scaled(count) }
    package var weightedBytes: Int64 { weight.scaled(dataBytes) }
    package var weightedTotals: DocumentTotals { DocumentTotals(count: weightedCount, bytes: weightedBytes) }

    /// - Throws: IllegalOperation (20) for a sample.
    package func requireInsertable() throws(CommandError) {
        guard weight.isSample else { return }
        throw .illegalOperation(
            "Cannot insert into \(namespace): it is a sample of a larger collection, so a new document would count "
                + "as many. Use another collection, or load the file without a size.")
    }
}
