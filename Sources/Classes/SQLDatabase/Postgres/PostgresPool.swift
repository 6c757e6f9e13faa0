import Dispatch
import Synchronization

/// Runs transactions on a bounded number of connections, which are opened when they are needed.
package final class PostgresPool: Sendable {
    private struct State {
        var idle: [PostgresConnection] = []
        var statistics = PoolStatistics()
    }

    private let timeouts: PostgresTimeouts
    private let connector: PostgresConnector
    private let state = Mutex(State())
    private let permits: DispatchSemaphore
    /// One fewer than `permits`, so that pages can be read while writers wait for a lock.
    private let writingPermits: DispatchSemaphore

    package init(_ url: PostgresURL, size: Int, timeouts: PostgresTimeouts) {
        (self.timeouts, connector) = (timeouts, PostgresConnector(url, timeouts))
        (permits, writingPermits) = (DispatchSemaphore(value: size), DispatchSemaphore(value: max(1, size - 1)))
        state.withLock { $0.statistics.size = size }
    }

    package var statistics: PoolStatistics {
        var (statistics, idle): (PoolStatistics, Int) = state.withLock { ($0.statistics, $0.idle.count) }
        (statistics.open, statistics.isReachable) = (idle + statistics.inUse, connector.isReachable)
        return statistics
    }

    /// `observer` gets the error when an outage starts, and nil when it ends. It must not use the pool.
    package func observeOutages(_ observer: @escaping @Sendable (PostgresError?) -> Void) {
        connector.observe(observer)
    }

    /// Commits when `body` returns, and rolls back when it throws. `body` runs at most once.
    ///
    /// - Parameter start: BEGIN, and any statements that follow it.
    package func transaction<T>(start: [String], isReadOnly: Bool, _ body: (Database) throws -> T) throws -> T {
        let requested: DispatchTime = .now()
        let deadline: DispatchTime = requested + .seconds(timeouts.pool)
        state.withLock { $0.statistics.transactions += 1 }
        do {
            if !isReadOnly, writingPermits.wait(timeout: deadline) == .timedOut { throw PostgresError.poolExhausted }
            defer { if !isReadOnly { writingPermits.signal() } }
            if permits.wait(timeout: deadline) == .timedOut { throw PostgresError.poolExhausted }
            defer { permits.signal() }
            let connection: PostgresConnection = try take(since: requested, isReadOnly: isReadOnly)
            let transaction = PostgresTransaction(on: connection, start: start) { [self] in
                try reconnect(isReadOnly: isReadOnly)
            }
            let started: DispatchTime = .now()
            defer { release(transaction, since: started) }
            return try Self.run(transaction, isReadOnly: isReadOnly, body)
        } catch let error as PostgresError {
            state.withLock { $0.statistics.failedTransactions += 1 }
            throw error
        }
    }

    private static func run<T>(
        _ transaction: PostgresTransaction, isReadOnly: Bool, _ body: (Database) throws -> T
    ) throws -> T {
        let result: T
        do {
            result = try body(Database(transaction))
        } catch {
            transaction.rollBack()
            throw transaction.failure ?? error
        }
        try transaction.commit(isReadOnly: isReadOnly)
        return result
    }

    private func take(since requested: DispatchTime, isReadOnly: Bool) throws -> PostgresConnection {
        defer { state.withLock { $0.statistics.waitSeconds += Self.seconds(since: requested) } }
        try connector.checkReachable(isReadOnly: isReadOnly)
        let isWritable: Bool = connector.isWritable
        let idle: PostgresConnection? = state.withLock { state in
            // A standby may lag behind, so it is only read while there is no primary.
            if isWritable { state.idle.removeAll { $0.restriction != nil } }
            return state.idle.popLast()
        }
        let connection: PostgresConnection = try idle ?? connect(isReadOnly: isReadOnly)
        state.withLock { $0.statistics.inUse += 1 }
        return connection
    }

    private func release(_ transaction: PostgresTransaction, since started: DispatchTime) {
        if let failure = transaction.failure {
            if case .unreachable = failure {
                connector.setOutage(failure)
                closeIdleConnections()
            }
            if failure.isDueToStaleConnection { closeIdleConnections() }
        }
        let connection: PostgresConnection = transaction.connection
        let (roundTrips, seconds): (Int, Double) = (transaction.roundTrips, Self.seconds(since: started))
        state.withLock { state in
            if connection.isOpen { state.idle.append(connection) }
            state.statistics.inUse -= 1
            state.statistics.roundTrips += roundTrips
            state.statistics.transactionSeconds += seconds
        }
    }

    /// If one idle connection was dropped, the others probably were too.
    private func reconnect(isReadOnly: Bool) throws -> PostgresConnection {
        closeIdleConnections()
        try connector.checkReachable(isReadOnly: isReadOnly)
        return try connect(isReadOnly: isReadOnly)
    }

    private func connect(isReadOnly: Bool) throws -> PostgresConnection {
        let connection: PostgresConnection = try connector.connect()
        if !isReadOnly, let restriction = connection.restriction { throw restriction }
        return connection
    }

    private func closeIdleConnections() {
        _ = state.withLock { exchange(&$0.idle, with: []) }
    }

    private static func seconds(since start: DispatchTime) -> Double {
        Double(DispatchTime.now().uptimeNanoseconds - start.uptimeNanoseconds) / 1e9
    }
}

/// The state of one process's pool, and totals since it was created.
package struct PoolStatistics: Sendable, Hashable, Codable {
    /// The maximum number of connections.
    package var size = 0
    package var open = 0
    package var inUse = 0
    package var isReachable = true
    package var transactions = 0
    /// Transactions that failed because of a database error.
    package var failedTransactions = 0
    package var roundTrips = 0
    /// Time spent holding a connection.
    package var transactionSeconds: Double = 0
    /// Time spent waiting for a connection.
    package var waitSeconds: Double = 0
}
