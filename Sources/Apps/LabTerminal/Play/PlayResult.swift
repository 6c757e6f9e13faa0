package import SystemIO

/// How a script or a demonstration ended.
package enum PlayResult: Sendable {
    case success
    /// The last check of a step failed, or an answer was wrong.
    case failedCheck
    /// An input was invalid, was refused or ended with an error.
    case failedInput

    /// Ends the command with the exit code of a failure.
    package func check() throws(ExitStatus) {
        switch self {
        case .success: break
        case .failedCheck: throw .failed
        case .failedInput: throw .usageError
        }
    }
}
