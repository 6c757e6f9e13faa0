import LabTerminal
import SystemIO

extension PlayResult {
    /// Ends the command with the exit code of a failure.
    func check() throws(ExitStatus) {
        switch self {
        case .success: break
        case .failedCheck: throw .failed
        case .failedInput: throw .usageError
        }
    }
}
