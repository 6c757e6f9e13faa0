import Foundation

/// A transaction that sends its statements in as few round trips as possible: only when an answer is needed.
final class PostgresTransaction: SQLConnection {
    private typealias Statement = PostgresConnection.Statement

    private static let maxQueuedStatements = 200
    private static let maxQueuedBytes = 1 << 20

    let dialect: Dialect = .postgres
    private(set) var connection: PostgresConnection
    private(set) var roundTrips = 0
    /// The first error. It is kept because the caller may not have seen it.
    private(set) var failure: PostgresError?

    private let reconnect: () throws -> PostgresConnection
    private var queue: [Statement]
    private var queuedBytes = 0
    private var hasTimeLimits = true

    /// - Parameter start: BEGIN, and any statements that follow it.
    init(on connection: PostgresConnection, start: [String], reconnect: @escaping () throws -> PostgresConnection) {
        (self.connection, self.reconnect) = (connection, reconnect)
        queue = start.map { Statement(text: $0) }
    }

    func run(_ statement: String, _ arguments: [SQLValue]) throws -> [Row] {
        queue.append(Statement(text: statement, arguments: arguments))
        return try flush()
    }

    func execute(_ statement: String, _ arguments: [SQLValue]) throws {
        queue.append(Statement(text: statement, arguments: arguments))
        for argument in arguments {
            if case .text(let text) = argument { queuedBytes += text.utf8.count }
            if case .blob(let bytes) = argument { queuedBytes += bytes.count }
        }
        if queue.count >= Self.maxQueuedStatements || queuedBytes >= Self.maxQueuedBytes { try flush() }
    }

    /// 0 after a failure, which the transaction reports when it ends.
    var changesCount: Int {
        if !queue.isEmpty { _ = try? flush() }
        return failure == nil ? connection.changesCount : 0
    }

    func tables() throws -> [Table] { try PostgresCatalog.tables(Database(self)) }

    func removeTimeLimits() {
        hasTimeLimits = false
        queue.append(PostgresConnection.withoutTimeLimits)
    }

    /// COMMIT is never part of the first round trip, so that the first round trip can be retried safely.
    func commit(isReadOnly: Bool) throws {
        if roundTrips == 0 || (isReadOnly && !queue.isEmpty) { try flush() }
        if let failure { throw failure }
        guard !isReadOnly else { return end(with: "COMMIT") }
        do {
            _ = try run("COMMIT", [])
        } catch PostgresError.connectionLost(let detail), PostgresError.unreachable(let detail) {
            throw PostgresError.commitUnconfirmed(detail)
        }
    }

    func rollBack() {
        if roundTrips > 0 { end(with: "ROLLBACK") }
    }

    /// The outcome is known, so nobody has to wait for the answer.
    private func end(with statement: String) {
        try? connection.send([Statement(text: statement)])
    }

    @discardableResult
    private func flush() throws -> [Row] {
        if let failure { throw failure }
        defer { (queue, queuedBytes) = ([], 0) }
        do {
            do {
                return try sendQueue()
            } catch let error as PostgresError where roundTrips == 1 && error.isDueToStaleConnection {
                connection = try reconnect()
                return try sendQueue()
            }
        } catch let error as PostgresError {
            failure = error
            throw error
        }
    }

    private func sendQueue() throws -> [Row] {
        roundTrips += 1
        connection.limitAnswerTime(hasTimeLimits)
        return try connection.run(queue)
    }
}

extension PostgresError {
    /// Whether a new connection may succeed: the old one has died while it was idle, predates a migration, or leads to
    /// a host that has become read-only.
    var isDueToStaleConnection: Bool {
        switch self {
        case .connectionLost, .statement(.featureNotSupported, _), .statement(.readOnlyTransaction, _): true
        default: false
        }
    }
}
