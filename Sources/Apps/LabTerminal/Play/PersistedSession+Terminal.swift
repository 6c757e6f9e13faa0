import LabEngine
import Storage
import SystemIO

extension PersistedSession {
    /// Handles an input, with a progress line if that takes long.
    mutating func handle(_ input: Input, showsProgress: Bool) throws -> [Effect] {
        do {
            return try ProgressLine.during("working", isShown: showsProgress) { try handle(input) }
        } catch let error as ProgressError {
            throw TerminalError(error.description)
        }
    }
}
