import SimKernel

/// The counters of a multi-leader store, for the summary of a wait.
package struct StoreCounts: Sendable {
    package let name: String
    /// Grows when a leader applies a change from another one.
    package let replicated: Int
    package let lost: Int
}

extension Platform {
    package var storeCounts: [StoreCounts] {
        regions.stores.map { store in
            let changes: Int = store.sites.reduce(0) { $0 + $1.revision }
            return StoreCounts(name: store.name, replicated: changes - store.writes.count, lost: store.lostCount)
        }
    }
}
