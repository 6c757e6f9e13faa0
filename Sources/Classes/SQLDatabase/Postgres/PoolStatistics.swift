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

    package init() {}
}
