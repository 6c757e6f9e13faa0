/// The exit code of a command. Thrown, it ends the command without a further message.
package enum ExitStatus: Int32, Error, CaseIterable {
    case success = 0
    case failed = 1
    case usageError = 2
    /// EX_SOFTWARE in sysexits.h.
    case internalError = 70

    package init(_ kind: UserErrorKind) {
        self =
            switch kind {
            case .invalidInput: .usageError
            case .failedCheck: .failed
            case .bug: .internalError
            }
    }

    /// The description in the command reference and the man page.
    package var meaning: String {
        switch self {
        case .success: "Success."
        case .failed: "A check, a lint rule, a test or a verification failed."
        case .usageError: "An option or an input is not valid, or a file or the store cannot be read or written."
        case .internalError: "A bug in shardlab."
        }
    }
}
