package enum PostgresError: Error, Sendable, Hashable {
    case libraryMissing
    /// No connection could be opened, or it was lost.
    case unreachable(String)
    /// All connections of the pool stayed in use.
    case poolExhausted
    /// The server has refused a statement. `code` is the SQLSTATE, such as 23505.
    case statement(code: String, message: String)
}
