import BSON
import ShardCluster

/// The driver's state of a session.
struct ClientSession: Sendable {
    enum Transaction: Sendable, Hashable {
        case none
        /// startTransaction was called, and no statement has been sent.
        case starting
        case inProgress
        /// `isEmpty` if no statement was sent.
        case committed(isEmpty: Bool)
        case aborted
    }

    enum Kind: Sendable, Hashable {
        /// Reads follow the session's own operations.
        case causal
        /// All reads show the data of the first one.
        case snapshot
        case independent
    }

    let id: BSONBinary
    /// `txnNumber` of the last retryable write or transaction.
    var number: Int64 = 0
    var transaction = Transaction.none
    var isEnded = false
    let kind: Kind
    /// Concerns and read preference of the transaction; `defaults` are the session's.
    var options: BSONDocument = [:]
    let defaults: BSONDocument
    /// The connection on which the session was started.
    var home: Connection
    /// The latest operation time that the session has seen.
    var operationTime: BSONTimestamp?
    /// In a snapshot session, the cluster time of its first read.
    var snapshotTime: BSONTimestamp?
    /// The latest `$clusterTime` that the session has seen.
    var clusterTime: BSONDocument?
    /// The argument of `startSession`.
    var startOptions: BSONDocument = [:]

    var lsid: BSONDocument { ["id": .binary(id)] }

    var isInTransaction: Bool { transaction == .starting || transaction == .inProgress }

    mutating func advance(operationTime time: BSONTimestamp) { operationTime = max(operationTime ?? time, time) }

    mutating func advance(clusterTime signed: BSONDocument?) {
        guard case .timestamp(let time)? = signed?["clusterTime"] else { return }
        if case .timestamp(let known)? = clusterTime?["clusterTime"], known >= time { return }
        clusterTime = signed
    }

    /// The connection for database objects of this session. `place` is the session's index.
    func link(_ place: Int) -> Connection {
        var link = home
        link.session = place
        return link
    }
}

/// The target node, session and options for the commands of a database object.
struct Connection: Sendable, Hashable {
    /// The index of the session; nil for the implicit session, which only makes writes retryable.
    var session: Int?
    /// The target node; nil for the first router.
    var node: String?
    /// The options that the connection was opened with. `Machine.options(of:)` has the current ones.
    var options = ConnectionOptions()
    /// Distinguishes connections to the same node; 0 for the first.
    var number = 0

    /// Identifies a connection. Its sessions have the same identity.
    struct Identity: Sendable, Hashable {
        let node: String?
        let number: Int
    }

    var identity: Identity { Identity(node: node, number: number) }
}

extension Machine {
    /// The connection that a value's methods use; nil where the value does not determine it.
    func connection(of receiver: Value) -> Connection? {
        guard case .object(let reference) = receiver else { return nil }
        switch state.heap[reference] {
        case .linkedDatabase(_, let connection), .linkedCollection(_, let connection): return connection
        case .cursor(let cursor): return cursor.connection
        case .connection(let connection), .explainable(_, _, _, let connection): return connection
        case .database, .collection, .session: return Connection()
        case .namespace: return state.client.connection
        default: return nil
        }
    }

    mutating func using<Result>(
        _ other: Connection, _ body: (inout Machine) throws(Interruption) -> Result
    ) throws(Interruption) -> Result {
        let outer = connection
        connection = other
        defer { connection = outer }
        return try body(&self)
    }
}
