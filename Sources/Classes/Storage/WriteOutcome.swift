/// What is known about a failed transaction on a database server.
package enum WriteOutcome: Sendable, Hashable {
    case notWritten
    case inputNotSaved
    /// The connection failed during the commit.
    case unconfirmed
    case inputUnconfirmed

    /// What to tell the user who made the request. It reveals no details of the database.
    package var advice: String {
        switch self {
        case .notWritten: "Try again in a moment."
        case .inputNotSaved: "Your last input was not saved or counted; enter it again in a moment."
        case .unconfirmed: "Your change may or may not have been saved; check before you repeat it."
        case .inputUnconfirmed: "Your last input may or may not have been saved; open the lab again to see."
        }
    }
}

extension StoreError {
    /// Whether a write that failed with this error may have taken effect.
    package var mayHaveCommitted: Bool {
        guard case .unreachable(_, _, let outcome) = self else { return false }
        return outcome == .unconfirmed || outcome == .inputUnconfirmed
    }
}
