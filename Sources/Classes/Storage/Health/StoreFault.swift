import Synchronization

/// Why a store cannot be written. The raw value labels a metric.
package enum StoreFault: String, Sendable, CaseIterable {
    case unreachable
    case diskFull = "disk_full"
    case readOnly = "read_only"
    case standby
    case newerSchema = "newer_schema"
    case blocked
    case other

    /// A description without paths or hosts, safe to show to anyone.
    package var text: String {
        switch self {
        case .unreachable: "the database is not responding"
        case .diskFull: "the database's disk is full or failing"
        case .readOnly: "the database is read-only"
        case .standby: "the database is a standby, and no primary is available"
        case .newerSchema: "a newer version of shardlab has migrated the database"
        case .blocked: "writes to the database are blocked"
        case .other: "the database refuses writes"
        }
    }

    /// Classifies the error of a write.
    package init(_ error: StoreError) {
        switch error {
        case .unwritable(_, let fault, _): self = fault
        case .full, .unwritten, .noRoom: self = .diskFull
        case .newer: self = .newerSchema
        case .busy: self = .blocked
        case .unreachable: self = .unreachable
        case .readOnly: self = .readOnly
        default: self = .other
        }
    }
}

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
