import BSON
import SimKernel

/// Identifies a statement of a retryable write by session, transaction number and index.
struct StatementID: Sendable, Hashable {
    let session: SessionID
    let number: Int64
    let statement: Int32
}

/// The result of a statement.
struct StatementResult: Sendable, Hashable {
    var matched: Int32 = 0
    var modified: Int32 = 0
    var upserted: BSONValue?
    /// The statement cannot be retried; see `RunningStatement`.
    var becameTransaction = false
    /// A findAndModify's whole reply.
    var reply: BSONDocument?
}

/// A shard's history of retryable writes, like the server's config.transactions and oplog.
///
/// A statement is valid while its entry is in the shard's current oplog, so the table needs no update when a primary
/// changes. After a rollback, a statement counts as never executed, but the session's earlier write is forgotten, too.
struct SessionTable: Sendable {
    struct Statement: Sendable {
        let optime: OpTime
        let namespace: Namespace
        let result: StatementResult
    }

    struct Entry: Sendable {
        var number: Int64
        var statements = StatementList()
        private var newest: OpTime
        var lastUsed: Micros

        fileprivate init(number: Int64, newest: OpTime, lastUsed: Micros) {
            self.number = number
            self.newest = newest
            self.lastUsed = lastUsed
        }

        /// Replaces the session's earlier write, unless a newer one is still valid.
        fileprivate mutating func note(_ id: StatementID, _ statement: Statement, _ oplog: Oplog, at now: Micros) {
            if number != id.number {
                if number > id.number, newest(in: oplog) != nil { return }
                number = id.number
                statements.removeAll()
            }
            statements[id.statement] = statement
            newest = statement.optime
            lastUsed = now
        }

        /// The last entry of the write that was not rolled back; nil if all were.
        func newest(in oplog: Oplog) -> OpTime? {
            if oplog.mayContain(newest) { return newest }
            return statements.all.lazy.map(\.statement.optime).filter { oplog.mayContain($0) }.max()
        }
    }

    private var entries: [SessionID: Entry] = [:]

    /// logicalSessionTimeoutMinutes.
    static let timeout: Micros = .minutes(30)
    /// Expired sessions are dropped whenever the table has grown to a multiple of this number.
    private static let reapingCount = 1_000

    subscript(session: SessionID) -> Entry? { entries[session] }

    /// - Parameter oplog: decides which of the session's writes are still valid.
    mutating func remember(_ id: StatementID, _ statement: Statement, _ oplog: Oplog, at now: Micros) {
        if !entries.isEmpty, entries.count.isMultiple(of: Self.reapingCount), entries[id.session] == nil {
            entries = entries.filter { now - $0.value.lastUsed <= Self.timeout }
        }
        entries[id.session, default: Entry(number: id.number, newest: statement.optime, lastUsed: now)].note(
            id, statement, oplog, at: now)
    }

    mutating func forget(_ session: SessionID) { entries[session] = nil }

    var sorted: [(id: SessionID, entry: Entry)] { entries.map { ($0.key, $0.value) }.sorted { $0.id < $1.id } }

    /// The statements that wrote to a collection, ordered by session and index.
    func statements(in name: Namespace) -> [(id: StatementID, statement: Statement)] {
        sorted.flatMap { session, entry in
            entry.statements.all.filter { $0.statement.namespace == name }.map {
                (StatementID(session: session, number: entry.number, statement: $0.number), $0.statement)
            }
        }
    }
}

/// The executed statements of one retryable write, ordered by index. Most are appended in order.
struct StatementList: Sendable {
    /// Consecutive statements share an equal outcome, as all those of a batch of inserts do.
    private final class Outcome: Sendable {
        let namespace: Namespace
        let result: StatementResult

        init(of statement: SessionTable.Statement) {
            namespace = statement.namespace
            result = statement.result
        }

        /// Upserted ids can be equal and still differ in their types.
        func matches(_ statement: SessionTable.Statement) -> Bool {
            result.upserted == nil && result == statement.result && namespace == statement.namespace
        }
    }

    private var entries: [(number: Int32, optime: OpTime, outcome: Outcome)] = []

    var all: some Sequence<(number: Int32, statement: SessionTable.Statement)> {
        entries.indices.lazy.map { (number: entries[$0].number, statement: statement(at: $0)) }
    }

    /// Keeps the capacity for the session's next write.
    mutating func removeAll() { entries.removeAll(keepingCapacity: true) }

    subscript(number: Int32) -> SessionTable.Statement? {
        get {
            let place = place(notBefore: number)
            return place < entries.count && entries[place].number == number ? statement(at: place) : nil
        }
        set {
            let place = place(notBefore: number)
            let isKnown = place < entries.count && entries[place].number == number
            if isKnown { entries.remove(at: place) }
            guard let newValue else { return }
            let outcome =
                if let last = entries.last?.outcome, last.matches(newValue) { last } else { Outcome(of: newValue) }
            let entry = (number: number, optime: newValue.optime, outcome: outcome)
            if place == entries.count { entries.append(entry) } else { entries.insert(entry, at: place) }
        }
    }

    private func statement(at place: Int) -> SessionTable.Statement {
        let (_, optime, outcome) = entries[place]
        return SessionTable.Statement(optime: optime, namespace: outcome.namespace, result: outcome.result)
    }

    /// Tries the end first, then a binary search.
    private func place(notBefore number: Int32) -> Int {
        guard let last = entries.last?.number, number <= last else { return entries.count }
        return entries.indices.partitioningIndex { entries[$0].number >= number }
    }
}
