/// An error whose message can be shown to a user as it is: what is wrong, and what to do.
package protocol UserError: Error, CustomStringConvertible {
    var message: String { get }
    var kind: UserErrorKind { get }
}

/// What caused an error. The command line turns this into an exit code.
package enum UserErrorKind: Sendable {
    /// An argument or a file is wrong, or cannot be read or written.
    case invalidInput
    /// A check, a test or a verification failed.
    case failedCheck
    case bug
}

extension UserError {
    package var kind: UserErrorKind { .invalidInput }
    package var description: String { message }
}
