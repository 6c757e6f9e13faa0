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
        case .unusable(_, let detail) where detail.contains("readonly"): self = .readOnly
        default: self = .other
        }
    }
}
