import BSON
import SimKernel

/// The most recent pool events, as drivers publish them to listeners.
struct PoolLog: Sendable {
    /// The log is trimmed to this many entries when it reaches twice this size.
    static let kept = 1_000

    /// Names as in the drivers' specification of connection monitoring and pooling.
    enum Name: String, Sendable {
        case poolCreated = "PoolCreated"
        case poolReady = "PoolReady"
        case poolCleared = "PoolCleared"
        case poolClosed = "PoolClosed"
        case created = "ConnectionCreated"
        case ready = "ConnectionReady"
        case closed = "ConnectionClosed"
        case checkOutStarted = "ConnectionCheckOutStarted"
        case checkOutFailed = "ConnectionCheckOutFailed"
        case checkedOut = "ConnectionCheckedOut"
        case checkedIn = "ConnectionCheckedIn"
    }

    struct Entry: Sendable, Hashable {
        let name: Name
        let at: Micros
        /// The pool's index in its client.
        let pool: Int
        var connection: UInt32?
        var reason: String?
    }

    private(set) var entries = PersistentArray<Entry>()

    mutating func append(_ entry: Entry) {
        if entries.count == 2 * Self.kept { entries = PersistentArray(entries.dropFirst(Self.kept)) }
        entries.append(entry)
    }
}
