/// No message contains the password.
package enum PostgresError: Error, Sendable, Hashable {
    /// No connection can be used until a setting changes, such as the URL, the password or the database's encoding.
    case refused(String)
    /// No connection could be opened, or the server has stopped answering.
    case unreachable(String)
    /// An open connection has ended. The server may still accept new ones.
    case connectionLost(String)
    /// The connection has failed after COMMIT was sent, so the transaction may or may not have been committed.
    case commitUnconfirmed(String)
    /// All connections of the pool stayed in use.
    case poolExhausted
    /// The server has refused a statement.
    case statement(SQLState, message: String)
}

/// The code of an error, from appendix A of PostgreSQL's manual.
package struct SQLState: Sendable, Hashable {
    package let code: String

    /// Among others, for a prepared `SELECT *` whose table has got another column.
    package static let featureNotSupported = SQLState(code: "0A000")
    package static let deadlockDetected = SQLState(code: "40P01")
    package static let insufficientPrivilege = SQLState(code: "42501")
    package static let lockNotAvailable = SQLState(code: "55P03")
    package static let queryCanceled = SQLState(code: "57014")
}
