/// The limits on every wait for the database, in seconds.
package struct PostgresTimeouts: Sendable {
    /// For each address of the server.
    package var connect = 5
    /// After this long without an answer, a new connection is tried, to tell a slow statement from a frozen server.
    package var silence = 5
    package var statement = 60
    package var lock = 30
    /// The server ends a writing transaction that its client has abandoned. Those that wait for its locks wait longer.
    package var idleWriting = 20
    package var idleReading = 600
    /// For a free connection of the pool.
    package var pool = 30
    /// For a server that accepts connections, but neither answers nor enforces `statement`.
    var answer: Int { statement + lock }

    package init() {}
}
