import Synchronization

/// Remembers that a write has failed for lack of space. A small test write may still fit into pages that are allocated.
final class FullDiskRecord: Sendable {
    private static let lifetime: Duration = .seconds(60)

    private let lastFailure = Mutex<ContinuousClock.Instant?>(nil)

    var isRecent: Bool { lastFailure.withLock { $0 }.map { ContinuousClock.now - $0 < Self.lifetime } ?? false }

    func note(_ error: StoreError) {
        if StoreFault(error) == .diskFull { noteFailure() }
    }

    func noteFailure() { lastFailure.withLock { $0 = ContinuousClock.now } }
}

extension DataStore {
    /// Whether a write of this process has failed for lack of space in the last minute.
    package var wasDiskFull: Bool { backend.fullDisk.isRecent }

    /// Records a write that failed for lack of space in a short-lived worker.
    package func noteFullDisk() { backend.fullDisk.noteFailure() }
}
